/**
 * Finds out whether a connection for the namespace `*` misses the events of a namespace. Nomad does
 * not say which ones it covers: 1.6 covers all, and later releases only those that existed.
 */

import { inSharedContext } from "./shared-context.ts";

/** If the stream is silent for this long, no event is on its way. */
const silenceMs = 100;

export class NamespaceCoverage {
  /** True if the connection was ended because it may miss a namespace. */
  hasGap = false;
  /** Namespaces that have sent an event, or that existed before the connection. */
  readonly #covered = new Set<string>();
  /** The others that matter, each with the index of an event that must arrive, if one is known. */
  readonly #expected = new Map<string, number>();
  /** The latest list of namespaces, which may be from an earlier connection. */
  #listed: readonly string[] | undefined;
  /** The first list since this connection was accepted. Any other namespace is younger than it. */
  #firstListed: ReadonlySet<string> | undefined;
  #index = 0;
  #isStarted = false;
  #cancelTimer: () => void = () => {};
  readonly #ended = new AbortController();
  readonly #complete = new AbortController();

  /** Aborted when the connection must end. */
  get ended(): AbortSignal {
    return this.#ended.signal;
  }

  /** Aborted once the connection has shown that it covers future namespaces too. */
  get complete(): AbortSignal {
    return this.#complete.signal;
  }

  /** The namespaces that are known by now exist when the next connection is opened. */
  forNextConnection(): NamespaceCoverage {
    const next = new NamespaceCoverage();
    next.#listed = this.#listed;
    for (const namespace of [...(this.#listed ?? []), ...this.#expected.keys()])
      next.add(namespace);
    return next;
  }

  /** Call this when Nomad has accepted the connection. */
  start(): void {
    this.#isStarted = true;
    this.#review();
  }

  end(): void {
    this.#cancelTimer();
    this.#ended.abort();
  }

  /** Records a namespace that the connection is known to cover. */
  add(namespace: string): void {
    this.#covered.add(namespace);
    this.#expected.delete(namespace);
  }

  /** @param index The index of an event that Nomad has published. Infinity if there may be none. */
  expect(namespace: string, index: number): void {
    const earlier = this.#expected.get(namespace);
    if (this.#covered.has(namespace) || (earlier !== undefined && earlier <= index)) return;
    if (this.complete.aborted) return;
    this.#expected.set(namespace, index);
    this.#review();
  }

  onListed(names: readonly string[]): void {
    const before = new Set(this.#listed ?? names);
    this.#listed = names;
    this.#firstListed ??= new Set(names);
    for (const namespace of names) if (!before.has(namespace)) this.expect(namespace, Infinity);
  }

  onEvent(namespace: string, index: number): void {
    if (this.complete.aborted) return;
    const isYounger = this.#firstListed?.has(namespace) === false && !this.#covered.has(namespace);
    if (isYounger) {
      this.#complete.abort();
      this.#expected.clear();
    }
    this.add(namespace);
    this.#index = Math.max(this.#index, index);
    this.#review();
  }

  /** There is a gap if the stream has passed an expected event, or falls silent before it. */
  #review(): void {
    this.#cancelTimer();
    if (!this.#isStarted || this.ended.aborted || this.#expected.size === 0) return;
    if ([...this.#expected.values()].some((index) => index < this.#index)) return this.#endAtGap();
    let immediate: NodeJS.Immediate | undefined;
    // After a pause of the event loop, timers run first. Lines that wait must be read before.
    const afterReading = (): void => void (immediate = setImmediate(() => this.#endAtGap()));
    const timer = inSharedContext(() => setTimeout(afterReading, silenceMs));
    this.#cancelTimer = () => {
      clearTimeout(timer);
      clearImmediate(immediate);
    };
  }

  #endAtGap(): void {
    this.hasGap = true;
    this.end();
  }
}
