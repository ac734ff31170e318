/**
 * The subject that `conformance redis://…` uses, as a module for vitest. Hooks that a plugin cannot
 * supply, such as `fail`, would go next to `module`.
 */

import { pluginSubject, type Subject } from "@engenho/conformance";
import { plugin } from "./src/plugin.ts";

const address = process.env["REDIS_STORE"] ?? "redis://127.0.0.1/test";

const subject: Subject = await pluginSubject(plugin, address, { module: import.meta.url });

export default subject;
