/** The suite, over a real kube-apiserver: with reads that ask it, and with reads from memory. */

import { type Profile, requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { etcd, kubeApiserver, serverForTests } from "@engenho/testbed";
import { expect, test } from "vitest";

const server = (await serverForTests(etcd)) && (await serverForTests(kubeApiserver));

test("there is a kube-apiserver to judge it on", ({ skip }) => {
  skip(server === undefined, "there is no kube-apiserver");
  expect(server?.name).toBe("kube-apiserver");
});

/** With reads from memory these are other than before. */
const ofReads: ReadonlySet<Profile> = new Set(["core", "concurrency", "external"]);

if (server !== undefined) {
  const { default: subject, kubeSubject } = await import("../conformance.ts");
  // Each call goes to real processes, which a busy machine lets wait.
  const settings = { seed: Number(process.env["SEED"]), timeoutMs: 120_000 };
  conformance(subject, {
    ...settings,
    thoroughSeconds: process.env["SOAK"] === "true" ? undefined : 3,
  });
  conformance(kubeSubject("kube-apiserver, reads from memory", { reads: "read-your-writes" }), {
    ...settings,
    thoroughSeconds: 1,
    requirements: requirements.filter(({ profile }) => ofReads.has(profile)),
  });
}
