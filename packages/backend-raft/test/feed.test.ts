/** A change stream that is aborted before it has started. */

import type { Draft } from "@engenho/sdk/internal";
import { etcd, serverForTests } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import type { Call } from "../src/etcd/messages.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import { gateway, patientMs, startCluster } from "./support.ts";

const server = await serverForTests(etcd);

/** A client whose reads can be blocked by a gate. */
class GatedClient extends EtcdClient {
  gate: PromiseWithResolvers<void> | undefined;
  readonly asked = Promise.withResolvers<void>();

  override async retryingCall<Request, Response>(
    call: Call<Request, Response>,
    request: Draft<Request>,
    share?: number,
  ): Promise<Response> {
    if (this.gate !== undefined) this.asked.resolve();
    await this.gate?.promise;
    return super.retryingCall(call, request, share);
  }
}

test.skipIf(server === undefined)(
  "a change stream aborted while its member lags leaves no watch open",
  async () => {
    const cluster = await startCluster(server);
    const client = new GatedClient({ endpoints: cluster.endpoints, timeoutMs: patientMs });
    onTestFinished(() => client.close());
    const driver = new RaftDriver(client, layoutOf("test"));
    const { position = 0n } = await driver.load();
    client.gate = Promise.withResolvers();
    const ending = new AbortController();
    const opening = driver.changes(position + 1n, ending.signal);
    await client.asked.promise;
    const put = { key: btoa("other"), value: "" };
    for (let i = 0; i < 2; i++) await gateway(cluster.endpoints[0] ?? "", "kv/put", put);
    expect(driver.diagnostics()).toMatchObject({ watchedEndpoint: cluster.endpoints[0] });
    ending.abort();
    client.gate.resolve();
    await (await opening)[Symbol.asyncIterator]().return?.();
    expect(driver.diagnostics()).toMatchObject({ watchedEndpoint: null });
  },
);
