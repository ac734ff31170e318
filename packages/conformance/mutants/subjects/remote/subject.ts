/** Subjects whose stores are on a key-value server. */

import { basename } from "node:path";
import {
  BackendError,
  createBackend,
  referenceKey,
  type StoreBackend,
  type TcpEndpoint,
} from "@engenho/sdk";
import type { StoreContext, Subject } from "@engenho/conformance";
import { runOutsideScopes } from "../../../src/stores/leaks/requirement-scope.ts";
import { wait } from "../../../src/checks/scenarios/pause.ts";
import type { Reached } from "../../mutant.ts";
import { bodyLimit } from "../body-limit.ts";
import { apiOf, type Connection, connectInProcess, connectOverTcp, listen } from "./connection.ts";
import { correctParts, driverOf, type Handle, type Parts } from "./driver.ts";
import { connectOverHttp, listenForHttp } from "./http.ts";
import { Server } from "./server.ts";

/** Given the correct parts of a handle's driver, returns those to replace. */
export type RemoteBug = (inner: Parts, handle: Handle, reached: Reached) => Partial<Parts>;

export interface RemoteOptions {
  /** Whether a handle takes a lock instead of following the log. Default: false. */
  readonly isExclusive?: boolean;
  /** Whether the subject names an `endpoint`, in place of a `disconnect` hook. Default: false. */
  readonly hasEndpoint?: boolean;
  /** Whether the endpoint of a shared store speaks HTTP. Default: false. */
  readonly usesHttp?: boolean;
  /**
   * Whether the driver of a shared store has `sync`, without which reads can lag. Default: true.
   */
  readonly hasSync?: boolean;
  /** The SDK's option of that name, which a store that is opened by its address has. */
  readonly defaultNamespace?: string;
  /** The SDK's option of that name. A short one makes a stream that stalls quick to find. */
  readonly feedTimeoutMs?: number;
  /** The declared limit. Default: that of other mutants. */
  readonly maxBodyBytes?: number;
  /** Opens a backend on the handle in another way than with the plain driver. */
  readonly backendOf?: (handle: Handle) => Promise<StoreBackend>;
}

/** The remote subject with a bug in its driver. */
export function remote(bug: RemoteBug, options: RemoteOptions = {}): (reached: Reached) => Subject {
  return (reached) => remoteSubject(options, bug, reached);
}

/** A handle's network, which the `disconnect` hook takes down. */
interface Network {
  readonly connections: Set<Connection>;
  isBlocked: boolean;
}

export function remoteSubject(
  {
    isExclusive = false,
    hasEndpoint = false,
    usesHttp = false,
    hasSync = true,
    feedTimeoutMs = 10_000,
    defaultNamespace,
    maxBodyBytes = bodyLimit.maxBodyBytes,
    backendOf,
  }: RemoteOptions = {},
  bug: RemoteBug = () => ({}),
  reached: Reached = () => {},
): Subject {
  const name = `remote, ${isExclusive ? "exclusive" : "shared"}${hasEndpoint ? ", by endpoint" : ""}`;
  const server = new Server();
  const startServer = usesHttp ? listenForHttp : listen;
  const connectTo = usesHttp ? connectOverHttp : connectOverTcp;
  const networks = new Map<string, Network[]>();
  let listening: Promise<TcpEndpoint> | undefined;
  let endpoint: TcpEndpoint | undefined;

  const open = async (context: StoreContext): Promise<StoreBackend> => {
    if (hasEndpoint) endpoint = await (listening ??= runOutsideScopes(() => startServer(server)));
    const store = storeOf(context);
    const network: Network = { connections: new Set(), isBlocked: false };
    networks.set(store, [...(networks.get(store) ?? []), network]);
    const parts = {} as Parts;
    const handle: Handle = {
      store,
      prefix: prefixOf(context),
      isExclusive,
      parts,
      api: apiOf((request, args) => parts.connection().send(request, args)),
      connect() {
        const connection = context.endpoint
          ? connectTo(context.endpoint)
          : connectInProcess(server);
        network.connections.add(connection);
        if (network.isBlocked) connection.close();
        return connection;
      },
    };
    const inner = correctParts(handle);
    Object.assign(parts, inner, bug(inner, handle, reached));
    if (backendOf !== undefined) return await backendOf(handle);
    if (isExclusive) await parts.lock();
    const sharing = isExclusive ? "exclusive" : "shared";
    const capabilities = { maxBodyBytes, durability: "process", sharing } as const;
    const { sync, ...driver } = driverOf(handle);
    return await createBackend(
      { ...driver, ...(hasSync && sync && { sync }) },
      {
        name: "remote",
        capabilities,
        feedTimeoutMs,
        defaultNamespace,
      },
    );
  };

  const disconnect: Subject["disconnect"] = async (context) => {
    const present = networks.get(storeOf(context)) ?? [];
    for (const network of present) {
      network.isBlocked = true;
      for (const connection of network.connections) connection.close();
    }
    return async () => {
      for (const network of present) network.isBlocked = false;
    };
  };

  return {
    name,
    open,
    reopen: open,
    ...(!hasEndpoint && { disconnect }),
    // The port is known once the suite has opened its first store.
    get endpoint() {
      return endpoint;
    },
    async openExisting(context) {
      if (!server.logs.has(storeOf(context))) throw new BackendError("not_found", "no such store");
      return await open(context);
    },
    crash(context, survivor) {
      const [from, to] = [prefixOf(context), prefixOf(survivor)];
      for (const row of server.rowsWith(from)) {
        const key = to + row.key.slice(from.length);
        server.rows.set(key, { ...row, key });
      }
      server.setLog(storeOf(survivor), server.logOf(storeOf(context)));
      return open(survivor);
    },
    async restart(context) {
      const reconnect = await disconnect(context);
      server.restarts++;
      await wait(50);
      await reconnect?.();
    },
    async compact(context) {
      const store = storeOf(context);
      server.setLog(store, { head: server.logOf(store).head, records: [] });
    },
    damage: {
      async truncate(context, ref) {
        for (const row of server.rowsWith(prefixOf(context))) {
          if (referenceKey(row.ref) !== referenceKey(ref)) continue;
          const envelope = row.envelope.slice(0, row.envelope.length / 2);
          server.rows.set(row.key, { ...row, envelope });
        }
      },
    },
    async cleanup(context) {
      server.drop(storeOf(context), prefixOf(context));
      networks.delete(storeOf(context));
    },
  };
}

function storeOf({ directory }: StoreContext): string {
  return basename(directory);
}

function prefixOf(context: StoreContext): string {
  return `${storeOf(context)}/`;
}
