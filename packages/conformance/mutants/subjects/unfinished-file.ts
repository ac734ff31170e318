/** The store in a log file, with a bug in its creation. */

import fs from "node:fs";
import { join } from "node:path";
import type { Subject } from "@engenho/conformance";
import type { Reached } from "../mutant.ts";
import { openLog } from "./log-file.ts";

/** It discards an unmarked store as unfinished, but marks only one that it has begun itself. */
const open: Subject["open"] = async ({ directory }) => {
  const folder = join(directory, "none");
  const mark = join(folder, "created");
  const isNew = !fs.existsSync(folder);
  if (!fs.existsSync(mark)) fs.rmSync(join(folder, "data.log"), { force: true });
  const backend = await openLog(directory, "none");
  if (isNew) fs.writeFileSync(mark, "");
  return backend;
};

const subject: Subject = { name: "unfinished-file", open, reopen: open, module: import.meta.url };

// oxlint-disable-next-line import/no-default-export -- The suite loads a default export.
export default subject;

export function unfinishedFile(reached: Reached): Subject {
  const opening: Subject["open"] = (context) => {
    // The bug takes effect in a child process, which cannot report that.
    reached();
    return open(context);
  };
  return { ...subject, open: opening, reopen: opening };
}
