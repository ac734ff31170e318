/** Fails the import on an old runtime, where an open would fail halfway for a missing built-in. */

import { whyTooOld } from "./runtime-version.ts";

// Some runtimes claim an older version of Node than their built-ins have.
if (!("getOrInsert" in Map.prototype)) {
  const message = `@engenho/sdk: ${whyTooOld() ?? "this runtime lacks ES2026: upgrade it"}`;
  throw Object.assign(new Error(message), { code: "ENGENHO_OLD_RUNTIME" });
}
