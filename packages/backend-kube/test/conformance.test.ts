/**
 * Runs the conformance suite on a real kube-apiserver, with linearizable reads and with reads from
 * memory.
 */

import { execFile } from "node:child_process";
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

// The command finds this file's server in its environment.
test.skipIf(server === undefined)(
  "snapshots travel between a cluster and other stores",
  // The command has its own timeout for a store that makes no progress.
  { timeout: 0 },
  async () => {
    const subjects = [
      "../../conformance/subjects/in-memory.ts",
      // Every subject is paired with every other, so only the soak run has all of them.
      ...(full ? ["../../backend-fs/conformance.ts", "../../backend-raft/conformance.ts"] : []),
      "./interop-subject.ts",
    ];
    const command = ["../../conformance/src/cli/bin.ts", "interop", ...subjects];
    const output = await new Promise<string>((resolve) => {
      execFile(process.execPath, command, { cwd: import.meta.dirname }, (_, out, errors) =>
        resolve(out + errors),
      );
    });
    const { length } = subjects;
    expect(output).toMatch(new RegExp(`(^.*( +identical){${length}} *\n){${length}}`, "m"));
  },
);
