/** Runs the core requirements on stores that each run their own member. */

import { join } from "node:path";
import { defineSubject, requirements, samplesFrom, type StoreContext } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { etcd, freePorts, serverForTests } from "@engenho/testbed";
import { expect, test } from "vitest";
import { createRaftBackend, type RaftMemberOptions } from "../src/index.ts";

const server = await serverForTests(etcd);
/**
 * These need a crash image, but a copy of a member's directory would reuse its addresses. The
 * cluster subject (conformance.ts) runs them, and member.test.ts kills members.
 */
const suddenEnds: ReadonlySet<string> = new Set(["CORE-102", "CORE-103"]);
/**
 * Each store starts an etcd, so test only opening and closing, where a member differs. The soak
 * runs the rest.
 */
const asked = process.env["SOAK"] === "true" ? /^CORE-/ : /^CORE-(0[01]|1(?!01))/;
/** The client URL of each store's member. */
const clientUrls = new Map<string, string>();

test("etcd is available for the suite", ({ skip }) => {
  skip(server === undefined, "there is no etcd");
  expect(server?.name).toBe("etcd");
});

if (server !== undefined) {
  const subject = defineSubject({
    name: "etcd-raft member",
    open: async (context) => createRaftBackend(await planStore(context, server.path)),
    reopen: async (context) => {
      const { peers: _, ...node } = await planStore(context, server.path);
      return createRaftBackend(node).catch((error: unknown) => beside(context, error));
    },
    samples: samplesFrom(new URL("../../../examples/manifests", import.meta.url)),
  });
  conformance(subject, {
    seed: Number(process.env["SEED"]),
    timeoutMs: 120_000,
    thoroughSeconds: 1,
    requirements: requirements.filter(({ id }) => asked.test(id) && !suddenEnds.has(id)),
  });
}

async function planStore({ directory }: StoreContext, path: string): Promise<RaftMemberOptions> {
  const [clientPort, peerPort] = await freePorts(2);
  const clientUrl = clientUrls.get(directory) ?? `http://127.0.0.1:${clientPort}`;
  clientUrls.set(directory, clientUrl);
  return {
    nodeId: 1,
    peers: { 1: `http://127.0.0.1:${peerPort}` },
    clientUrl,
    logDir: join(directory, "member"),
    etcd: path,
    allowLocalUsers: true,
    // No test here simulates a power loss, so skip fsync.
    flags: ["--heartbeat-interval=20", "--election-timeout=200", "--unsafe-no-fsync"],
  };
}

/** A directory has one member. A second handle connects to it as an ordinary client. */
async function beside({ directory }: StoreContext, error: unknown): Promise<StoreBackend> {
  if (!BackendError.is(error, "locked")) throw error;
  return createRaftBackend({ endpoints: [clientUrls.get(directory) ?? ""], prefix: "engenho" });
}
