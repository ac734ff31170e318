/** The process that opens a store in the tests of its files. It runs one job for each message. */

import { interceptFileCalls } from "./file-calls.ts";
import type { Request } from "./messages.ts";

const loading = interceptFileCalls().then(() => import("./jobs.ts"));

process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));
process.on("message", (request: Request) => {
  void loading.then(async ({ runJob }) => process.send?.(await runJob(request)));
});
