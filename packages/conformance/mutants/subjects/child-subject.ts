/** The subject with which a child process opens the store of any mutant on real files. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Subject } from "@engenho/conformance";
import logSubject from "./log-file.ts";
import sharedSubject, { sharedFileName } from "./shared-file.ts";

const open: Subject["open"] = (context) =>
  (existsSync(join(context.directory, sharedFileName)) ? sharedSubject : logSubject).open(context);

/** It recognizes the mutant by the name of its directory. */
export const childSubject: Subject = { name: "mutant", open, reopen: open };
