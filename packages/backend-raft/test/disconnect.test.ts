/**
 * Runs the requirements that restart a real etcd or compact its history, with connections that
 * break and recover.
 */

import { defineSubject, requirements, type StoreContext, storeName } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import type { StoreBackend } from "@engenho/sdk";
import { etcd, serverForTests, startEtcd } from "@engenho/testbed";
import { afterAll, describe } from "vitest";
import { createRaftBackend } from "../src/index.ts";
import { gateway } from "./support.ts";

const server = await serverForTests(etcd);
const cluster = server && (await startEtcd({ server }));
afterAll(() => cluster?.close());

const member = new URL(cluster?.endpoints[0] ?? "http://127.0.0.1");
const direct = { host: member.hostname, port: Number(member.port) };

function open(context: StoreContext): Promise<StoreBackend> {
  const { host, port } = context.endpoint ?? direct;
  return createRaftBackend({ endpoints: [`http://${host}:${port}`], prefix: storeName(context) });
}

const subject = defineSubject({
  name: "etcd-raft with compactions",
  open,
  reopen: open,
  endpoint: direct,
  async restart() {
    for (const each of cluster?.members ?? []) await each.kill();
    await Promise.all((cluster?.members ?? []).map((each) => each.start()));
    await cluster?.leader();
  },
  async compact() {
    const { header } = (await gateway(member.origin, "kv/range", { key: btoa("any") })) as {
      readonly header: { readonly revision: string };
    };
    await gateway(member.origin, "kv/compaction", { revision: header.revision, physical: true });
  },
});

// etcd compacts all stores at once, so these run one after another.
describe.skipIf(cluster === undefined)("on a real etcd", () => {
  for (const requirement of requirements)
    if (
      ["CORE-122", "EXT-014", "EXT-015", "EXT-017", "WATCH-039", "DUR-025"].includes(requirement.id)
    )
      conformance(subject, { strict: true, timeoutMs: 120_000, requirements: [requirement] });
});
