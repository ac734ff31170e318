/** The conformance subject: an address on a testbed server with default settings. */

import { plugin } from "@engenho/backend-postgres";
import { pluginSubject, samplesFrom, type Subject } from "@engenho/conformance";
import { findServer, postgres, startPostgres } from "@engenho/testbed";

// Child processes that import this module inherit the variable, and so use the same server. The
// server stops when this process exits.
const inherited = process.env["ENGENHO_POSTGRES_SERVER"];
const database =
  inherited === undefined ? await startPostgres(await findServer(postgres)) : undefined;
const address = (process.env["ENGENHO_POSTGRES_SERVER"] ??= database?.address ?? "");

const subject: Subject = {
  ...(await pluginSubject(plugin, address, database && { restart: () => database.restart() })),
  name: "postgres",
  module: import.meta.url,
  samples: samplesFrom(new URL("../../examples/manifests", import.meta.url)),
};

export default subject;
