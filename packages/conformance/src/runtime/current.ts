/** Selects the runtime of this process. */

import type nodeFs from "node:fs";
import { bun } from "./bun.ts";
import { deno } from "./deno.ts";
import type { Runtime } from "./runtime.ts";

/** Undefined on Node. */
export const runtime: Runtime | undefined = Object.entries({ bun, deno }).find(
  ([name]) => name in process.versions,
)?.[1];

/**
 * The object whose functions the suite wraps. Deno fixes the named exports of `node:fs` at its
 * first import, so a module that has to wrap those must not import it, or the SDK.
 */
export const fs: typeof nodeFs = process.getBuiltinModule("node:fs");
