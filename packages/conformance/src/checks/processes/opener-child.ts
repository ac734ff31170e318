/** The process of `startOpener`. */

import { interceptFileCalls } from "../../stores/files/file-calls.ts";

await interceptFileCalls();
const { serveSteps } = await import("./opener-steps.ts");
serveSteps();
