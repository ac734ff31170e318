/** Members on loopback whose data or peers use another scheme than they would choose. */

import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { etcd, serverForTests } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import type { RaftMemberOptions } from "../src/index.ts";
import { dataDirectory } from "../src/member/plan-member.ts";
import { makeDirectory, openMember, planNodes, refusalOf } from "./member-support.ts";
import { configMap, contentOf } from "./support.ts";

const server = await serverForTests(etcd);

/** The flag makes the node keep the `http` URLs of its peers, as 0.11.0 did. */
function withScheme(node: RaftMemberOptions, scheme: "http" | "https"): RaftMemberOptions {
  if (scheme === "https") return node;
  const flag = `--listen-peer-urls=${node.peers?.[node.nodeId]}`;
  return { ...node, flags: [...(node.flags ?? []), flag] };
}

/** Starts the nodes, writes an object, and returns what the store has. */
async function run(nodes: readonly RaftMemberOptions[], name: string): Promise<unknown> {
  const stores = await Promise.all(
    nodes.map((node) => openMember({ ...node, startTimeoutMs: 15_000 })),
  );
  await stores[0]?.apply("json", configMap(name, "1"));
  const content = stores[0] && (await contentOf(stores[0]));
  // A leader that stops together with its successor waits for seconds.
  for (const store of stores) await store.close();
  return content;
}

describe.skipIf(server === undefined)("a cluster on loopback", () => {
  test.for([
    { before: "https", restored: "http", keepsRecord: true },
    { before: "http", restored: "https", keepsRecord: true },
    { before: "https", restored: "https", keepsRecord: false },
  ] as const)("starts on restored data: %j", async ({ before, restored, keepsRecord }) => {
    const nodes = await planNodes(2);
    await run(
      nodes.map((node) => withScheme(node, before)),
      "lost",
    );
    // As after `etcdutl snapshot restore`, this log begins with the members and their URLs.
    const backups = nodes.map((node) => ({ ...node, logDir: makeDirectory() }));
    await run(
      backups.map((node) => withScheme(node, restored)),
      "saved",
    );
    for (const [index, { logDir }] of nodes.entries()) {
      rmSync(dataDirectory(logDir), { recursive: true });
      renameSync(dataDirectory(backups[index]?.logDir ?? ""), dataDirectory(logDir));
      if (!keepsRecord) rmSync(join(logDir, "member.json"));
    }
    expect(await run(nodes, "new")).toEqual({ new: "1", saved: "1" });
  });

  test("of 0.11.0 tells a founder that starts late how to join", async () => {
    const nodes = await planNodes(3);
    const late = { ...(nodes.pop() as RaftMemberOptions), startTimeoutMs: 15_000 };
    const [first] = await Promise.all(nodes.map((node) => openMember(withScheme(node, "http"))));
    await first?.apply("json", configMap("early", "1"));
    const flag = "--initial-cluster-state=existing";
    const joining = { ...late, flags: [...(late.flags ?? []), flag] };
    // The flag alone is not enough, once the first start has made a log.
    for (const options of [late, joining]) {
      const failure = await refusalOf(options);
      expect(failure).toMatchObject({ code: "conflict", retryable: false });
      expect(failure.message).toContain(flag);
    }
    rmSync(late.logDir, { recursive: true });
    expect(await contentOf(await openMember(joining))).toEqual({ early: "1" });
  });
});
