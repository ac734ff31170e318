/** Finds the addresses in a cluster file that name the same store. */

import { isDeepStrictEqual } from "node:util";
import type { StoreLocation } from "@engenho/sdk";
import type { ResolvedAddress } from "@engenho/sdk/internal";
import type { Setting } from "./setting.ts";

interface Use extends ResolvedAddress {
  readonly setting: Setting;
  readonly face: Setting;
}

export class StoreTable {
  readonly #uses: Use[] = [];

  /**
   * Records an address. For a store that the face already uses, it returns the earlier location, so
   * that the routes share a handle.
   *
   * @throws BackendError If another face uses the store, or this face uses it with other settings.
   */
  add(resolved: ResolvedAddress, setting: Setting, face: Setting): StoreLocation {
    const { plugin, location } = resolved;
    const earlier = this.#uses.find(
      (use) =>
        use.plugin === plugin &&
        use.location.key === location.key &&
        (use.face === face || location.private !== true),
    );
    if (earlier === undefined) {
      this.#uses.push({ ...resolved, setting, face });
      return location;
    }
    if (earlier.face !== face) {
      throw setting.error(`is already used by the face at ${earlier.face.place}`);
    }
    if (!isDeepStrictEqual(earlier.location.settings, location.settings)) {
      throw setting.error(
        `names the same store as ${earlier.setting.place} with different parameters: make them equal`,
      );
    }
    return earlier.location;
  }
}
