/** Runs the suite on scratch stores next to an address. Run it with `npm run conformance`. */

import { tmpdir } from "node:os";
import { join } from "node:path";
import { pluginSubject, type Subject } from "@engenho/conformance";
import { plugin } from "./src/plugin.ts";

const address = process.env["TEST_ADDRESS"] ?? `my-backend:${join(tmpdir(), "my-backend")}`;

const subject: Subject = {
  ...(await pluginSubject(plugin, address)),
  name: "my-backend",
  module: import.meta.url,
};

export default subject;
