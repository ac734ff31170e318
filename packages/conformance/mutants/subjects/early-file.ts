/** The store in a log file, which two processes can both create. */

import fs from "node:fs";
import { join } from "node:path";
import type { Subject } from "@engenho/conformance";
import type { Reached } from "../mutant.ts";
import { openLog } from "./log-file.ts";

/** It creates the file before it takes the lock. */
const open: Subject["open"] = async ({ directory }) => {
  const path = join(directory, "none", "data.log");
  fs.mkdirSync(join(directory, "none"), { recursive: true });
  if (!fs.existsSync(path)) fs.writeFileSync(path, "");
  return await openLog(directory, "none");
};

const subject: Subject = { name: "early-file", open, reopen: open, module: import.meta.url };

// oxlint-disable-next-line import/no-default-export -- The suite loads a default export.
export default subject;

export function earlyFile(reached: Reached): Subject {
  const opening: Subject["open"] = (context) => {
    // The bug takes effect in a child process, which cannot report that.
    reached();
    return open(context);
  };
  return { ...subject, open: opening, reopen: opening };
}
