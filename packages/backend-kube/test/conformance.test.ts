/**
 * Runs the conformance suite on a real kube-apiserver, with linearizable reads and with reads from
 * memory.
 */

import { requirements, runSuite } from "@engenho/conformance";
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
const ofReads = full ? /^(CONC|EXT|CORE)-/ : /^(CONC|EXT)-00/;

/** The backend's page states why it fails this requirement in any but a minimal run. */
const ofSizes = "CORE-117";

// Every call goes to real processes, which are slow on a busy machine.
const settings = { seed: Number(process.env["SEED"]), timeoutMs: 120_000, full };

if (server !== undefined) {
  const { default: subject, kubeSubject } = await import("../conformance.ts");
  conformance(subject, {
    ...settings,
    strict: true,
    quick: !full,
    requirements: requirements.filter(({ id }) => id !== ofSizes),
  });
  conformance(kubeSubject("kube-apiserver, reads from memory", { reads: "read-your-writes" }), {
    ...settings,
    thoroughSeconds: 1,
    requirements: requirements.filter(({ id }) => ofReads.test(id)),
  });
}

test.skipIf(server === undefined)(
  `${ofSizes} fails only for a body that does not fit its annotation`,
  async () => {
    const { default: subject } = await import("../conformance.ts");
    const resultWith = async (size: object) => {
      const options = { ...settings, full: false, ids: [ofSizes], repeatFailures: false, ...size };
      return (await runSuite([subject], requirements, options)).subjects[0]?.requirements;
    };
    expect(await resultWith({ thoroughSeconds: 1 })).toMatchObject([{ status: "passed" }]);
    expect(await resultWith({ quick: true })).toMatchObject([
      { status: "failed", message: expect.stringContaining("its annotation has room for") },
    ]);
  },
);
