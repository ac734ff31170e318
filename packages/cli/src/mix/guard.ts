/** Stops an open store when another process changes its routes or empties one of its parts. */

import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { BackendError, type Diagnostics, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { mixRecordKind } from "@engenho/sdk/internal";
import { diagnosticLines } from "../stores/store-reader.ts";
import type { Identity } from "./identify.ts";
import { Part } from "./part.ts";
import { decodeRecord, type Layout, type Membership } from "./record.ts";

/** The pause before a watch that an outage has ended is opened again. */
const retryMs = 250;

export class Guard {
  /** The guarded store. */
  readonly store: StoreBackend;
  /** While set, only a restore is accepted. */
  refusal: string | undefined;
  readonly #inner: StoreBackend;
  readonly #closed = new AbortController();
  readonly #restoring = new Set<Part>();
  #failure: string | undefined;
  /** The guard's own watches, where the store counts them as subscribers. */
  #ownWatches = 0;

  /** @param onClose Called while the parts are still open. */
  constructor(inner: StoreBackend, onClose?: () => void) {
    this.#inner = inner;
    const kinds = inner.kinds?.bind(inner);
    this.store = wrapBackend(inner, {
      apply: (format, body, options) => this.#refused() ?? inner.apply(format, body, options),
      get: (ref, format, options) => this.#refused() ?? inner.get(ref, format, options),
      list: (kind, namespace, format, options) =>
        this.#refused() ?? inner.list(kind, namespace, format, options),
      delete: (ref, options) => this.#refused() ?? inner.delete(ref, options),
      watch: (kind, namespace, format, options) =>
        this.#refused() ?? inner.watch(kind, namespace, format, options),
      snapshot: (options) => this.#refused() ?? inner.snapshot(options),
      kinds: kinds && ((options) => this.#refused() ?? kinds(options)),
      subscriberCount: () => Math.max(0, inner.subscriberCount() - this.#ownWatches),
      diagnostics: () => this.#diagnostics(),
      close: () => {
        if (!this.#closed.signal.aborted) onClose?.();
        this.#closed.abort();
        return inner.close();
      },
    });
  }

  /**
   * Follows a part's record, if other processes can change it.
   *
   * @param identity Undefined for a single store, which must not become a part of a mix.
   */
  follow(part: Part, identity: Identity | undefined): void {
    const { externalWrites, verbs } = part.store.capabilities;
    if (!part.slot.isUsable || !externalWrites || !verbs.includes("watch")) return;
    const layoutsIn = (memberships: readonly Membership[]) =>
      memberships
        .filter(({ mix }) => identity === undefined || mix === identity.mix)
        .flatMap(({ layout }) => layout ?? []);
    const accepted = [
      layoutsIn(part.memberships).map(({ routes }) => routes),
      [identity?.layout?.routes],
    ];
    void this.#watch(part, (memberships) => {
      const layouts = layoutsIn(memberships);
      if (layouts.some(({ unfinished }) => unfinished === "restore")) this.#restoring.add(part);
      else this.#restoring.delete(part);
      if (identity && layouts[0]) void this.#checkCopies(identity, layouts[0]);
      const routes = layouts.map((layout) => layout.routes);
      if (accepted.some((one) => isDeepStrictEqual(one, routes))) return;
      this.#fail(
        layouts.length === 0
          ? `the part ${part.address} has been emptied or replaced: run engenho doctor on the cluster file`
          : `another command has changed the routes of ${part.address}: start again with its cluster file`,
      );
    });
  }

  /** Finds a part that was copied to another address, where the mix now goes on. */
  async #checkCopies({ mix, layout, found }: Identity, latest: Layout): Promise<void> {
    if (latest.oldest <= (layout?.oldest ?? 0)) return;
    for (const { plan, slot } of found.keys()) {
      const part = new Part(plan, slot.part);
      try {
        await part.slot.read();
        if (part.isOlderThan(mix, latest))
          this.#fail(
            `another command has replaced ${part.address} with a copy: start again with its cluster file`,
          );
      } catch {
        // A part that cannot be read accepts no writes either.
      }
    }
  }

  async #watch(part: Part, check: (memberships: readonly Membership[]) => void): Promise<void> {
    const { signal } = this.#closed;
    // A mix has capabilities and subscribers of its own.
    const counted = part.store.capabilities === this.#inner.capabilities ? 1 : 0;
    while (!signal.aborted) {
      this.#ownWatches += counted;
      try {
        const watch = await part.store.watch(mixRecordKind, undefined, "json", { signal });
        let memberships: readonly Membership[] | undefined = [];
        for await (const event of watch) {
          if (event.type === "reset" || event.type === "deleted") memberships = [];
          else if (event.type !== "bookmark")
            memberships = decodeRecord(event.resource.body, part.address);
          // After a reset, only the bookmark shows whether the record still exists.
          if (event.type !== "reset" && memberships !== undefined) check(memberships);
        }
      } catch (error) {
        if (BackendError.is(error, "unsupported")) this.#fail(error.reason);
      }
      this.#ownWatches -= counted;
      await sleep(retryMs, undefined, { signal, ref: false }).catch(() => {});
    }
  }

  /** Closing the store ends its watches before they report the moved resources as deleted. */
  #fail(reason: string): void {
    if (this.#closed.signal.aborted) return;
    this.#failure = reason;
    this.#closed.abort();
    // The owner's own call of `close` reports any error.
    this.#inner.close().catch(() => {});
  }

  #refused(): Promise<never> | undefined {
    const reason = this.#failure ?? this.refusal;
    if (reason === undefined) return undefined;
    const details = { backend: this.#inner.name, outcome: "none", retryable: false } as const;
    return Promise.reject(new BackendError("unavailable", reason, details));
  }

  #diagnostics(): Diagnostics {
    const inner = this.#inner.diagnostics();
    const restoring = "a restore has begun and not finished: if it was interrupted, repeat it";
    return {
      ...inner,
      counts: { ...inner.counts, subscribers: this.store.subscriberCount() },
      ...(this.#restoring.size > 0 && {
        problems: [...diagnosticLines(inner, "problems"), restoring],
      }),
      ...(this.#failure !== undefined && { state: "failed", lastError: this.#failure }),
    };
  }
}
