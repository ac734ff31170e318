/**
 * Runs the conformance suite on a real kube-apiserver, with linearizable reads and with reads from
 * memory.
 */

import { type Profile, requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { etcd, kubeApiserver, serverForTests } from "@engenho/testbed";
import { expect, test } from "vitest";

const server = (await serverForTests(etcd)) && (await serverForTests(kubeApiserver));

test("there is a kube-apiserver to test against", ({ skip }) => {
  skip(server === undefined, "there is no kube-apiserver");
  expect(server?.name).toBe("kube-apiserver");
});

const full = process.env["SOAK"] === "true";

/** Reads from memory behave differently only when there are several clients. */
const ofReads = new Set<Profile>(["concurrency", "external"]);
if (full) ofReads.add("core");

if (server !== undefined) {
  const { default: subject, kubeSubject } = await import("../conformance.ts");
  // Every call goes to real processes, which are slow on a busy machine.
  const settings = { seed: Number(process.env["SEED"]), timeoutMs: 120_000, full };
  conformance(subject, { ...settings, strict: true, thoroughSeconds: full ? undefined : 1 });
  conformance(kubeSubject("kube-apiserver, reads from memory", { reads: "read-your-writes" }), {
    ...settings,
    thoroughSeconds: 1,
    requirements: requirements.filter(({ profile }) => ofReads.has(profile)),
  });
}
