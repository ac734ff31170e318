/** Trouble that lasts: a rate limit, and a slow link. */

import type { ObjectStore } from "@engenho/sdk/object-store";
import type { ManualClock } from "@engenho/testbed";

/** A token bucket: `rate` requests a second, and `burst` at once. */
export interface RateLimit {
  readonly rate: number;
  readonly burst: number;
}

/** Returns a function that counts a request, and throws if that is over the limit. */
export function rateLimiter(clock: ManualClock, { rate, burst }: RateLimit): () => void {
  let tokens = burst;
  let filledAt = clock.now();
  return () => {
    tokens = Math.min(burst, tokens + ((clock.now() - filledAt) * rate) / 1_000);
    filledAt = clock.now();
    if (tokens < 1) throw new Error("429 Too Many Requests");
    tokens--;
  };
}

interface Transfer {
  left: number;
  readonly done: () => void;
}

const bytesPerMs = 100;

/** The transfers in flight share 100 kB a second, and an aborted one frees its share. */
export class SlowLink {
  /** How many transfers were aborted. */
  aborted = 0;
  readonly #clock: ManualClock;
  readonly #transfers = new Set<Transfer>();
  #movedAt = 0;
  #timer: object | undefined;

  constructor(clock: ManualClock) {
    this.#clock = clock;
  }

  /** @param beginUpload Its result is called after the upload, and throws if that broke off. */
  to(objects: ObjectStore, beginUpload?: () => () => void): ObjectStore {
    return {
      ...objects,
      get: async (key, signal) => {
        const bytes = await objects.get(key, signal);
        await this.#carry(bytes?.length ?? 0, signal);
        return bytes;
      },
      create: async (key, bytes, signal) => {
        const endUpload = beginUpload?.();
        await this.#carry(bytes.length, signal);
        endUpload?.();
        return await objects.create(key, bytes, signal);
      },
    };
  }

  #carry(bytes: number, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    return new Promise((done, reject) => {
      const transfer = { left: bytes, done };
      this.#update(() => this.#transfers.add(transfer));
      signal.addEventListener("abort", () => {
        this.aborted++;
        this.#update(() => this.#transfers.delete(transfer));
        reject(signal.reason);
      });
    });
  }

  /** Accounts for the time since the last change, and waits for the next transfer to end. */
  #update(change?: () => void): void {
    const transfers = this.#transfers;
    const share = ((this.#clock.now() - this.#movedAt) * bytesPerMs) / transfers.size;
    this.#movedAt = this.#clock.now();
    for (const transfer of transfers) {
      transfer.left -= share;
      if (transfer.left > 0) continue;
      transfers.delete(transfer);
      transfer.done();
    }
    change?.();
    this.#clock.clearTimeout(this.#timer);
    if (transfers.size === 0) return;
    const least = Math.min(...[...transfers].map(({ left }) => left));
    const ms = Math.ceil((least * transfers.size) / bytesPerMs);
    this.#timer = this.#clock.setTimeout(() => this.#update(), Math.max(ms, 1));
  }
}
