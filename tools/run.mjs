/**
 * Runs one task of the repository (`npm start`, `npm test`, `npm run check`): installs first, then
 * runs the task's steps with the workspace's own tools ahead on PATH. Plain JavaScript, because the
 * Node that starts it may be as old as 20.
 */

import { tmpdir } from "node:os";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { installStages } from "./run/install.mjs";
import { platformProblem, thisMachine } from "./run/platform.mjs";
import { runSteps } from "./run/run-steps.mjs";
import { needsOf, tasks } from "./run/tasks.mjs";
import { temporaryDirectory } from "./run/temporary-directory.mjs";

const [taskName = "", ...passedArguments] = process.argv.slice(2);
const task = Object.hasOwn(tasks, taskName) ? tasks[taskName] : undefined;
const needs = needsOf(taskName);
const problem =
  task === undefined
    ? `Unknown task "${taskName}". Tasks: ${Object.keys(tasks).join(", ")}.`
    : platformProblem(thisMachine(), needs.node);

if (task === undefined || problem !== undefined) {
  console.error(problem);
  process.exitCode = 1;
} else {
  process.chdir(fileURLToPath(new URL("..", import.meta.url)));
  const own = tmpdir();
  const temporary = temporaryDirectory(own);
  if (temporary !== own) console.log(`Temporary files go to ${temporary}: ${own} is memory.`);
  process.env.TMPDIR = temporary;
  // Only a task may say which tests run, and whether the build is current.
  delete process.env.QUICK;
  delete process.env.BUILT;
  // Tests start hundreds of processes, each of which would strip the types of the same sources.
  process.env.NODE_COMPILE_CACHE ??= resolve("node_modules/.cache/node");
  process.exitCode = await runSteps([...installStages(needs), ...task(passedArguments)]);
}
