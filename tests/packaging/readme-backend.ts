/** The backend that README tells a new user to save. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { codeBlocks } from "./code-blocks.ts";

const blocks = codeBlocks(readFileSync(join(import.meta.dirname, "../../README.md"), "utf8"));

/** The source of `my-backend.ts`. */
export const readmeBackend: string =
  blocks.find(({ code }) => code.startsWith("// my-backend.ts\n"))?.code ?? "";
