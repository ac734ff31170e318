/** Where the suite keeps what it remembers about a subject between runs. */

import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import type { SubjectReport } from "../verdict/report.ts";

/** How the command's arguments name a subject. */
export type Label = Pick<SubjectReport, "module" | "address" | "program">;

/** What the paths of a subject's files in the cache start with. */
export function cachePathOf({ module, address, program }: Label): string {
  // An address may be a relative path, so the working directory is part of its identity.
  const identity =
    module === undefined ? `${process.cwd()} ${address ?? program?.join(" ")}` : resolve(module);
  const name = createHash("sha256").update(identity).digest("hex").slice(0, 16);
  return join(cacheDirectory(), "engenho-conformance", name);
}

/** `XDG_CACHE_HOME` if it is set, else the project's `node_modules/.cache`, else `~/.cache`. */
function cacheDirectory(): string {
  const configured = process.env["XDG_CACHE_HOME"];
  if (configured) return configured;
  return existsSync("node_modules") ? resolve("node_modules/.cache") : join(homedir(), ".cache");
}
