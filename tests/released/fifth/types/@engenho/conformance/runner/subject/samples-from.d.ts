/** Reads a directory of manifests as samples. */
import type { Sample } from "./subject.ts";
/**
 * Reads the `*.yaml`, `*.yml`, `*.json` and `*.hcl` files of a directory, sorted by name. Accepts a
 * path or a `file:` URL, and throws Node's error if it cannot be read.
 *
 * @example
 * samples: samplesFrom(new URL("./manifests", import.meta.url))
 */
export declare function samplesFrom(directory: string | URL): Sample[];
//# sourceMappingURL=samples-from.d.ts.map