/** Keeps a copy of the suite's first kind from a watch, as a controller does. */

import type { Resource, StoreBackend } from "@engenho/sdk";
import { recordWatch, type WatchRecorder } from "../checkers/watch-recorder.ts";
import type { Fixtures } from "../fixtures/fixtures.ts";

export class Mirror {
  readonly resources: Map<string, Resource> = new Map();
  /** Whether the watch has rejected. An outage allows that, and a reader then watches again. */
  hasRejected = false;

  /** The watch ends when its handle is closed. */
  static async open(backend: StoreBackend, { kind, format }: Fixtures): Promise<Mirror> {
    const mirror = new Mirror();
    const watch = await recordWatch(backend, kind, "default", format);
    mirror.#follow(watch).catch(() => (mirror.hasRejected = true));
    return mirror;
  }

  async #follow(watch: WatchRecorder): Promise<void> {
    for (let next = await watch.pull(); next.done !== true; next = await watch.pull()) {
      const event = next.value;
      if (event.type === "bookmark") continue;
      if (event.type === "reset") this.resources.clear();
      else if (event.type === "deleted") this.resources.delete(event.resource.ref.name);
      else this.resources.set(event.resource.ref.name, event.resource);
    }
  }
}
