/**
 * The child process of a kill test: `node child.js <directory> <seed>`. It reads the subject's
 * source and the script from descriptor 4, and reports on descriptor 3. It kills itself when stdin
 * closes, which means that the parent is gone.
 */

import { readFileSync, writeSync } from "node:fs";
import { deserialize } from "node:v8";
import { errorLine } from "../../subject/error-line.ts";
import { loadSource } from "../../subject/load-subject.ts";
import type { SubjectSource } from "../../subject/subject-source.ts";
import { runScript, type Script } from "./script.ts";

const [directory = "", seed = ""] = process.argv.slice(2);
const end = (): void => void process.kill(process.pid, "SIGKILL");
process.stdin.on("end", end).on("error", end).resume().unref();
const { source, script } = deserialize(readFileSync(4)) as {
  source: SubjectSource;
  script: Script;
};
try {
  const subject = await loadSource(source);
  writeSync(3, "loaded\n");
  if (subject.reopen === undefined) throw new Error("the subject has no reopen()");
  const context = { directory, seed: Number(seed), step: () => {} };
  await runScript(
    await subject.reopen(context),
    script,
    // Write synchronously, so that the parent learns of every acknowledged call.
    (client) => void writeSync(3, `${client}\n`),
    () => {
      subject.kill?.(context);
      writeSync(3, "crashing\n");
      end();
    },
  );
  throw new Error("the script finished before its crash point");
} catch (error) {
  writeSync(3, `error ${errorLine(error)}\n`);
}
process.exit(1);
