/** The process that opens a store in the tests of its files. It runs one job for each request. */

import { interceptFileCalls } from "./file-calls.ts";

await interceptFileCalls();
const { serveJobs } = await import("./jobs.ts");
serveJobs();
