/** Adds the system's own view to the cached objects that it manages. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { isSame, type JsonObject, pick } from "../values/json.ts";
import { objectAt } from "../values/read.ts";
import type { CachedObject } from "./cached-object.ts";
import type { KindState } from "./kind-state.ts";

/** The number of concurrent `live()` calls in one refresh. */
const liveConcurrency = 16;

export class LiveViews {
  readonly #store: StoreBackend | undefined;
  readonly #state: KindState;
  /** Numbers the `live()` calls, so that a slow response cannot overwrite a newer one. */
  #calls = 0;
  readonly #callOfView = new WeakMap<JsonObject, number>();

  constructor(store: StoreBackend | undefined, state: KindState) {
    this.#store = store;
    this.#state = state;
  }

  /** Does not look at the objects if the kind has no managed ones. @throws BackendError */
  async refresh(objects: Iterable<CachedObject>): Promise<void> {
    if (!this.#state.hasManaged) return;
    const managed = [...objects].filter(({ management }) => management !== undefined);
    const queue = managed.values();
    const work = async (): Promise<void> => {
      for (const object of queue) {
        const live = await this.#read(object);
        const current = this.#state.get(object);
        if (live === undefined || current?.revision !== object.revision) continue;
        const isOutdated = this.#callOf(live) < this.#callOf(current.live);
        if (!isOutdated && !isSame(live, current.live)) this.#state.put({ ...current, live });
      }
    };
    await Promise.all(managed.slice(0, liveConcurrency).map(work));
  }

  /**
   * Falls back to the last known view if the system does not answer. The next refresh corrects it.
   */
  async addTo(object: CachedObject, isDeleted: boolean): Promise<CachedObject> {
    const isKnown = isDeleted || this.#state.get(object)?.revision === object.revision;
    const live = isKnown ? undefined : await this.#read(object).catch(() => undefined);
    return { ...object, live: live ?? this.#state.get(object)?.live };
  }

  /** Returns undefined if the object is gone, or if the backend has no `live()`. */
  async #read({ ref, management }: CachedObject): Promise<JsonObject | undefined> {
    const call = ++this.#calls;
    try {
      const options = { statusOnly: management === "status" };
      const reported = (await this.#store?.live?.(ref, options))?.object as JsonObject | undefined;
      if (reported === undefined) return undefined;
      const live = management === "status" ? shownPartsOf(reported) : reported;
      this.#callOfView.set(live, call);
      return live;
    } catch (error) {
      if (BackendError.is(error, "not_found")) return undefined;
      throw error;
    }
  }

  #callOf(live: JsonObject | undefined): number {
    return live === undefined ? 0 : (this.#callOfView.get(live) ?? 0);
  }
}

/**
 * What clients see of a system that manages only the status. A change in any other part must not
 * become an event.
 */
function shownPartsOf(live: JsonObject): JsonObject {
  const metadata = pick(
    objectAt(live, "metadata"),
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
  );
  return { metadata, ...pick(live, "status") };
}
