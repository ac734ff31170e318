/** A store loads in pages, however large it is and however slow the member. */

import { inspect } from "node:util";
import type { Draft } from "@engenho/sdk/internal";
import { etcd, ManualClock, serverForTests } from "@engenho/testbed";
import { status } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import { type Call, rangeCall } from "../src/etcd/messages.ts";
import { serviceError } from "../src/etcd/unary-call.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import { configMap, open, patientMs, startCluster } from "./support.ts";

const server = await serverForTests(etcd);

/** Like a member that cannot gather more than ten keys in time. */
class OverloadedClient extends EtcdClient {
  override retryingCall<Request, Response>(
    call: Call<Request, Response>,
    request: Draft<Request>,
    share?: number,
  ): Promise<Response> {
    const { limit = 0n } = request as { readonly limit?: bigint };
    if (limit <= 10n) return super.retryingCall(call, request, share);
    return Promise.reject(serviceError(status.DEADLINE_EXCEEDED, "Deadline exceeded"));
  }
}

test.skipIf(server === undefined)("a store whose pages time out still loads", async () => {
  const cluster = await startCluster(server);
  const source = await open(cluster);
  for (let i = 0; i < 20; i++) await source.apply("json", configMap(`name${i}`));
  const client = new OverloadedClient({ endpoints: cluster.endpoints, timeoutMs: patientMs });
  onTestFinished(() => client.close());
  const { entries } = await new RaftDriver(client, layoutOf("test")).load();
  expect(entries).toHaveLength(20);
});

/** Like a member whose first page times out, and whose other pages only just arrive in time. */
class BusyClient extends EtcdClient {
  pages = 0;

  override async retryingCall<Request, Response>(
    call: Call<Request, Response>,
    request: Draft<Request>,
    share?: number,
  ): Promise<Response> {
    if (inspect(request).includes("limit")) {
      if (++this.pages === 1) throw serviceError(status.DEADLINE_EXCEEDED, "Deadline exceeded");
      await (this.clock as ManualClock).move(1_400);
    }
    return await super.retryingCall(call, request, share);
  }
}

test.skipIf(server === undefined)("pages grow again after a timeout of a busy member", async () => {
  const cluster = await startCluster(server);
  const source = await open(cluster);
  for (let i = 0; i < 20; i++) await source.apply("json", configMap(`name${i}`));
  const clock = new ManualClock();
  const client = new BusyClient({ endpoints: cluster.endpoints, timeoutMs: patientMs, clock });
  onTestFinished(() => client.close());
  const { entries } = await new RaftDriver(client, layoutOf("test")).load();
  expect(entries).toHaveLength(20);
  expect(client.pages).toBe(3);
});

/** Counts page requests, and aborts a signal on one. */
class PagingClient extends EtcdClient {
  readonly controller = new AbortController();
  pages = 0;

  override retryingCall<Request, Response>(
    call: Call<Request, Response>,
    request: Draft<Request>,
    share?: number,
  ): Promise<Response> {
    const isPage = Object.is(call, rangeCall) && inspect(request).includes("limit");
    if (isPage) {
      this.pages++;
      this.controller.abort(new Error("load aborted"));
    }
    return super.retryingCall(call, request, share);
  }
}

test.skipIf(server === undefined)("an aborted load requests no more pages", async () => {
  const cluster = await startCluster(server);
  const source = await open(cluster);
  for (let i = 0; i < 20; i++) await source.apply("json", configMap(`name${i}`));
  const client = new PagingClient({ endpoints: cluster.endpoints, timeoutMs: patientMs });
  onTestFinished(() => client.close());
  const driver = new RaftDriver(client, layoutOf("test"));
  await expect(driver.load(client.controller.signal)).rejects.toThrow("load aborted");
  expect(client.pages).toBe(1);
});
