/** Plain grpc-js failover: one channel to several members, with retries. */

import { setTimeout as sleep } from "node:timers/promises";
import { Client, credentials } from "@grpc/grpc-js";
import { fieldOf, put, range } from "./raw-messages.ts";

/** The pause after a failed call, in milliseconds. */
const PAUSE_MS = 10;

/** Puts and gets, with a deadline each. */
export class PlainClient {
  readonly #client: Client;
  readonly #deadlineMs: number;

  /** @param endpoints `http://address:port` of each member, by IPv4 address. */
  constructor(endpoints: readonly string[], deadlineMs: number) {
    const addresses = endpoints.map((endpoint) => new URL(endpoint).host).join(",");
    this.#client = new Client(`ipv4:${addresses}`, credentials.createInsecure(), {
      "grpc.use_local_subchannel_pool": 1,
      "grpc.initial_reconnect_backoff_ms": 50,
      "grpc.max_reconnect_backoff_ms": 1_000,
    });
    this.#deadlineMs = deadlineMs;
  }

  /** Whether it was acknowledged. */
  async put(key: string, value: string): Promise<boolean> {
    const response = await this.#call("Put", put(key, new TextEncoder().encode(value)));
    if (response === undefined) await sleep(PAUSE_MS);
    return response !== undefined;
  }

  /** Reads a key, retrying until a member responds. */
  async get(key: string): Promise<string> {
    for (;;) {
      const response = await this.#call("Range", range(key));
      if (response === undefined) {
        await sleep(PAUSE_MS);
        continue;
      }
      const found = fieldOf(response, 2)?.bytes() ?? new Uint8Array();
      return new TextDecoder().decode(fieldOf(found, 5)?.bytes());
    }
  }

  close(): void {
    this.#client.close();
  }

  #call(name: "Put" | "Range", request: Uint8Array): Promise<Buffer | undefined> {
    return new Promise((resolve) => {
      this.#client.makeUnaryRequest(
        `/etcdserverpb.KV/${name}`,
        (bytes: Uint8Array) => Buffer.from(bytes),
        (bytes: Buffer) => bytes,
        request,
        { deadline: Date.now() + this.#deadlineMs },
        (_, response) => resolve(response),
      );
    });
  }
}
