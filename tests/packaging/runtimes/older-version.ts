/** Calls `runSuite` while the runtime claims an old version. */

import { requirements, runSuite } from "@engenho/conformance";
import { createInMemoryBackend } from "@engenho/sdk";

const name = "bun" in process.versions ? "bun" : "deno";
Object.defineProperty(process, "versions", { value: { ...process.versions, [name]: "1.0.0" } });
const subject = { name: "memory", open: () => createInMemoryBackend() };
await runSuite([subject], requirements, { filter: "CORE-001" });
