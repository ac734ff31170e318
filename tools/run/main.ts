/**
 * Runs one task of the repository (`npm start`, `npm test`, `npm run check`): installs first, then
 * runs the task's steps with the workspace's own tools ahead on PATH.
 */

import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { installStages } from "./install.ts";
import { runSteps } from "./run-steps.ts";
import { needsTools, tasks } from "./tasks.ts";
import { temporaryDirectory } from "./temporary-directory.ts";

const [taskName = "", ...passedArguments] = process.argv.slice(2);
const task = Object.hasOwn(tasks, taskName) ? tasks[taskName] : undefined;

if (task === undefined) {
  console.error(`Unknown task "${taskName}". Tasks: ${Object.keys(tasks).join(", ")}.`);
  process.exitCode = 1;
} else {
  process.chdir(join(import.meta.dirname, "../.."));
  const own = tmpdir();
  const temporary = temporaryDirectory(own);
  if (temporary !== own) console.log(`Temporary files go to ${temporary}: ${own} is memory.`);
  process.env.TMPDIR = temporary;
  // Only a task may say which tests run, and whether the build is current.
  delete process.env.QUICK;
  delete process.env.BUILT;
  // Tests start hundreds of processes, each of which would strip the types of the same sources.
  process.env.NODE_COMPILE_CACHE ??= resolve("node_modules/.cache/node");
  process.exitCode = await runSteps([
    ...installStages({ tools: needsTools(taskName) }),
    ...task(passedArguments),
  ]);
}
