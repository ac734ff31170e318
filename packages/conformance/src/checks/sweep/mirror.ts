/** Keeps a copy of the suite's first kind from a watch, as a controller does. */

import type { Resource, StoreBackend } from "@engenho/sdk";
import { recordWatch, type WatchRecorder } from "../watch-recorder.ts";
import type { Fixtures } from "../fixtures/fixtures.ts";

export class Mirror {
  readonly resources: Map<string, Resource> = new Map();
  /** Whether the watch has rejected. An outage allows that, and a reader then watches again. */
  hasRejected = false;
  readonly #watch: WatchRecorder;
  readonly #started = Promise.withResolvers<void>();

  private constructor(watch: WatchRecorder) {
    this.#watch = watch;
  }

  /** Waits for the initial state, because a watch may connect only when it is first read. */
  static async open(backend: StoreBackend, { kind, format }: Fixtures): Promise<Mirror> {
    const mirror = new Mirror(await recordWatch(backend, kind, "default", format));
    const following = mirror.#follow();
    following.catch(() => (mirror.hasRejected = true));
    await Promise.race([mirror.#started.promise, following]);
    return mirror;
  }

  /** The watch also ends when its handle is closed. */
  close(): Promise<void> {
    return this.#watch.close();
  }

  async #follow(): Promise<void> {
    const watch = this.#watch;
    for (let next = await watch.pull(); next.done !== true; next = await watch.pull()) {
      const event = next.value;
      if (event.type === "bookmark") this.#started.resolve();
      else if (event.type === "reset") this.resources.clear();
      else if (event.type === "deleted") this.resources.delete(event.resource.ref.name);
      else this.resources.set(event.resource.ref.name, event.resource);
    }
  }
}
