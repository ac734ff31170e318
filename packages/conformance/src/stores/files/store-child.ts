/** The process that opens a store in the tests of its files. It runs one job for each message. */

import { Worker } from "node:worker_threads";
import { interceptFileCalls } from "./file-calls.ts";
import type { Request } from "./messages.ts";

/** A thread, because an engine that hangs on a damaged file blocks the event loop. */
const endWithParent = `
  const { workerData: parent } = require("node:worker_threads");
  setInterval(() => process.ppid === parent || process.kill(-process.pid, "SIGKILL"), 500);
`;
new Worker(endWithParent, { eval: true, execArgv: [], env: {}, workerData: process.ppid }).unref();

const loading = interceptFileCalls().then(() => import("./jobs.ts"));

process.on("disconnect", () => process.kill(-process.pid, "SIGKILL"));
process.on("message", (request: Request) => {
  void loading.then(async ({ runJob }) => process.send?.(await runJob(request)));
});
