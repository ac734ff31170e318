/**
 * The conformance subject for the etcd backend, on a real three-member cluster. etcd compacts all
 * stores at once, which would reset the watches of concurrent checks, so the subject with `compact`
 * is in test/disconnect.test.ts.
 */

import {
  defineSubject,
  samplesFrom,
  type StoreContext,
  storeName,
  type Subject,
} from "@engenho/conformance";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { etcd, findServer, startEtcd } from "@engenho/testbed";
import { EtcdClient } from "./src/etcd/etcd-client.ts";
import { rangeCall, txnCall } from "./src/etcd/messages.ts";
import { createRaftBackend } from "./src/index.ts";
import { layoutOf } from "./src/layout.ts";
import { currentGeneration } from "./src/load-generation.ts";
import { removeKeys } from "./src/remove-keys.ts";

/** Passes the cluster's endpoints to child processes, so that they do not start their own. */
const variable = "ENGENHO_RAFT_ENDPOINTS";

/** A generous timeout: the suite tests correctness, and the machine may be busy. */
const timeoutMs = 30_000;

// Start the cluster before any requirement runs, so that it is not reported as a leak. It exits
// with this process.
const endpoints = (process.env[variable] ??= await startCluster()).split(",");

const firstMember = new URL(endpoints[0] ?? "");

const subject: Subject = defineSubject({
  name: "etcd-raft",
  open,
  reopen: open,
  endpoint: { host: firstMember.hostname, port: Number(firstMember.port) },
  async crash(context, survivor) {
    await copyInstant(storeName(context), storeName(survivor));
    return open(survivor);
  },
  cleanup: (context) =>
    withClient((client) => removeKeys(client, layoutOf(storeName(context)).all)),
  damage: { truncate },
  module: import.meta.url,
  samples: samplesFrom(new URL("../../examples/manifests", import.meta.url)),
});

export default subject;

async function startCluster(): Promise<string> {
  const cluster = await startEtcd({ server: await findServer(etcd), size: 3 });
  return cluster.endpoints.join(",");
}

function open(context: StoreContext): Promise<StoreBackend> {
  const { endpoint } = context;
  return createRaftBackend({
    endpoints: endpoint === undefined ? endpoints : [`http://${endpoint.host}:${endpoint.port}`],
    prefix: storeName(context),
    timeoutMs,
  });
}

/**
 * A client crash loses nothing that the cluster has, so the crash image is a copy of the prefix at
 * one revision.
 */
function copyInstant(from: string, to: string): Promise<void> {
  return withClient(async (client) => {
    const { kvs } = await client.retryingCall(rangeCall, layoutOf(from).all);
    for (const { key, value } of kvs) {
      const copied = Buffer.from(Buffer.from(key).toString("utf8").replace(from, to));
      await client.retryingCall(txnCall, { success: [{ put: { key: copied, value: [value] } }] });
    }
  });
}

/** Corrupts a resource by cutting its value in half. */
function truncate(context: StoreContext, ref: ResourceRef): Promise<void> {
  return withClient(async (client) => {
    const layout = layoutOf(storeName(context));
    const { generation } = await currentGeneration(client, layout);
    const key = layout.resource(generation.id, ref);
    const { kvs } = await client.retryingCall(rangeCall, { key });
    const { value = new Uint8Array() } = kvs[0] ?? {};
    const half = value.subarray(0, value.length / 2);
    await client.retryingCall(txnCall, { success: [{ put: { key, value: [half] } }] });
  });
}

async function withClient(act: (client: EtcdClient) => Promise<void>): Promise<void> {
  const client = new EtcdClient({ endpoints, timeoutMs });
  try {
    await act(client);
  } finally {
    await client.close();
  }
}
