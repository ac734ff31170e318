/** The `postgres:` and `postgresql:` addresses. */

import type { BackendPlugin } from "@engenho/sdk";
import { readAddress } from "./client/address.ts";
import { openStore } from "./open-store.ts";
import { testing } from "./testing.ts";

/** Opens `postgres://user@host:5432/database?store=NAME` for the commands. */
export const plugin: BackendPlugin = {
  version: 1,
  help: [["postgres://user@host/db?store=shop", "a store in PostgreSQL"]],
  parse(address, context) {
    const settings = readAddress(address, context);
    const { hosts, database, schema, store, sslmode, listen, pollMs, timeoutMs } = settings;
    const servers = hosts.map(({ host, port }) => `${encodeURIComponent(host)}:${port}`).toSorted();
    const query = new URLSearchParams({ schema, store }).toString();
    return {
      key: `postgres://${servers.join(",")}/${encodeURIComponent(database)}?${query}`,
      settings: { sslmode, listen, pollMs, timeoutMs },
      endpoint: hosts.length === 1 ? hosts.find(({ host }) => !host.startsWith("/")) : undefined,
      open: ({ create, readOnly, defaultNamespace, endpoint }) =>
        openStore({ ...settings, relay: endpoint }, create && readOnly !== true, {
          defaultNamespace,
        }),
    };
  },
  testing,
};
