/** Runs the suite on scratch stores next to an address. Run it with `npm run conformance`. */

import { pluginSubject, type Subject } from "@engenho/conformance";
import { plugin } from "./src/plugin.ts";

const address = process.env["TEST_ADDRESS"];
if (!address) throw new Error("set TEST_ADDRESS to a server for tests: my-backend://host/test");

const subject: Subject = await pluginSubject(plugin, address, { module: import.meta.url });

export default subject;
