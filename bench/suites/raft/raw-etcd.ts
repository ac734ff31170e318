/**
 * The floor: plain `@grpc/grpc-js` with its defaults. Requests are encoded in advance, and
 * responses are decoded only enough to check for success.
 */

import { Client, credentials } from "@grpc/grpc-js";
import {
  countOf,
  deleteRange,
  fieldOf,
  type Guard,
  put,
  range,
  watchCreate,
} from "./raw-messages.ts";

/** A connection to one member. */
export class RawEtcd {
  readonly #client: Client;

  /** @param endpoint `http://host:port` */
  constructor(endpoint: string) {
    this.#client = new Client(new URL(endpoint).host, credentials.createInsecure());
  }

  /** Runs a transaction, which must succeed. */
  async transact(request: Uint8Array): Promise<void> {
    if (fieldOf(await this.#call("Txn", request), 2) === undefined)
      throw new Error("a condition of the transaction does not hold");
  }

  /** Reads a key, which must exist. */
  async read(request: Uint8Array): Promise<void> {
    if (fieldOf(await this.#call("Range", request), 2) === undefined)
      throw new Error("there is no such key");
  }

  /** Writes a key that stands in for a store's pointer, and returns its revision. */
  async guard(key: string): Promise<Guard> {
    await this.#call("Put", put(key, new TextEncoder().encode(crypto.randomUUID())));
    const found = fieldOf(await this.#call("Range", range(key)), 2)?.bytes();
    const revision = fieldOf(found ?? new Uint8Array(), 3)?.int64();
    if (revision === undefined) throw new Error("there is no guard");
    return { key, revision: BigInt(revision) };
  }

  /** Deletes the keys in `[key, end)`. */
  async remove(key: string, end: string): Promise<void> {
    await this.#call("DeleteRange", deleteRange(key, end));
  }

  /**
   * Starts a watch that reports the number of events in each response, and resolves once it is
   * established.
   */
  async watch(key: string, end: string, onEvents: (events: number) => void): Promise<void> {
    const stream = this.#client.makeBidiStreamRequest<Uint8Array, Buffer>(
      "/etcdserverpb.Watch/Watch",
      asBuffer,
      identity,
    );
    const begun = new Promise<void>((resolve) => {
      stream.on("data", (response: Buffer) => {
        const events = countOf(response, 11);
        if (events === 0) resolve();
        else onEvents(events);
      });
    });
    stream.write(watchCreate(key, end));
    await begun;
  }

  close(): void {
    this.#client.close();
  }

  #call(name: "DeleteRange" | "Put" | "Range" | "Txn", request: Uint8Array): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      this.#client.makeUnaryRequest<Uint8Array, Buffer>(
        `/etcdserverpb.KV/${name}`,
        asBuffer,
        identity,
        request,
        (error, response) => {
          if (response === undefined) reject(error ?? new Error("no answer"));
          else resolve(response);
        },
      );
    });
  }
}

function asBuffer({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}

function identity(response: Buffer): Buffer {
  return response;
}
