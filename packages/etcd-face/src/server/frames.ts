/** gRPC's framing: each message follows a flag for compression and its length. */

import { etcdError, unimplemented } from "../protocol/rpc-error.ts";
import { framePrefixBytes } from "../protocol/replies.ts";

/** kube-apiserver accepts bodies of up to 3 MiB, and adds fields to them. */
const maxMessageBytes = 4 * 2 ** 20;

/** Splits the chunks of a stream into messages. */
export class FrameReader {
  /**
   * An incomplete prefix or message. It is a copy, because each chunk keeps a whole read buffer
   * alive.
   */
  #partial: Buffer | undefined;
  #filled = 0;
  #isInMessage = false;

  /** The memory that an incomplete message takes. */
  get heldBytes(): number {
    return this.#partial?.length ?? 0;
  }

  /**
   * Returns the messages that this chunk completes.
   *
   * @throws RpcError As soon as a prefix announces a compressed or oversized message.
   */
  push(chunk: Buffer): readonly Buffer[] {
    const messages: Buffer[] = [];
    let at = 0;
    while (at < chunk.length) {
      if (this.#partial === undefined && chunk.length - at >= framePrefixBytes) {
        const end = at + framePrefixBytes + lengthAt(chunk, at);
        if (end <= chunk.length) {
          messages.push(chunk.subarray(at + framePrefixBytes, end));
          at = end;
          continue;
        }
      }
      const partial = (this.#partial ??= Buffer.allocUnsafe(framePrefixBytes));
      const copied = chunk.copy(partial, this.#filled, at);
      at += copied;
      this.#filled += copied;
      if (this.#filled === partial.length) this.#complete(partial, messages);
    }
    return messages;
  }

  #complete(partial: Buffer, messages: Buffer[]): void {
    this.#filled = 0;
    const message = this.#isInMessage ? partial : Buffer.allocUnsafe(lengthAt(partial, 0));
    this.#isInMessage = !this.#isInMessage && message.length > 0;
    this.#partial = this.#isInMessage ? message : undefined;
    if (!this.#isInMessage) messages.push(message);
  }
}

function lengthAt(bytes: Buffer, at: number): number {
  if (bytes[at] !== 0) throw unimplemented("a compressed message");
  const length = bytes.readUInt32BE(at + 1);
  if (length > maxMessageBytes) throw etcdError("tooLarge");
  return length;
}
