/** Reads a directory of manifests as samples. */
import type { Sample } from "./subject.ts";
/**
 * The `*.yaml`, `*.yml`, `*.json` and `*.hcl` files of a directory (a path, or a `file:` URL), by name.
 * Throws Node's own error if it cannot be read.
 *
 * @example
 * samples: samplesFrom(new URL("./manifests", import.meta.url))
 */
export declare function samplesFrom(directory: string | URL): Sample[];
//# sourceMappingURL=samples-from.d.ts.map