/**
 * A backend with unusual but valid capabilities conforms, or the suite says that it cannot test it.
 */

import { type BackendOptions, createInMemoryBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { defineSubject, requirements, runSuite, type SubjectReport } from "../src/index.ts";
import { shareOf } from "./support/share.ts";

type Declared = NonNullable<BackendOptions["capabilities"]>;

const isSoak = process.env["SOAK"] === "true";

/**
 * These capabilities decide which manifests the suite generates. The core profile and the stress
 * scenarios cover all of them.
 */
const requested = requirements.filter(
  ({ profile, isBroad }) => isSoak || profile === "core" || isBroad,
);

async function result(capabilities: Declared, turn = 0): Promise<SubjectReport | undefined> {
  const open = (): ReturnType<typeof createInMemoryBackend> =>
    createInMemoryBackend({ capabilities });
  const subject = defineSubject({ name: "odd", open });
  const options = { seed: 1, full: false, thoroughSeconds: 0.3 };
  const report = await runSuite([subject], shareOf(requested, turn), options);
  return report.subjects[0];
}

const formats = ["yaml", "json", "native"];

const conformant: readonly (readonly [string, Declared])[] = [
  [
    "formats that differ from kind to kind",
    {
      formats,
      kinds: [
        { kind: "Widget", formats: ["json", "native"] },
        { kind: "Gadget", formats: ["yaml", "native"] },
      ],
    },
  ],
  [
    "a kind in one format only, before one in all",
    { formats, kinds: [{ kind: "Blob", formats: ["native"] }, { kind: "Widget" }] },
  ],
  [
    "a cluster-scoped kind before one with namespaces",
    {
      formats,
      kinds: [
        { kind: "Node", scope: "cluster", formats: ["json"] },
        { kind: "Widget", formats: ["yaml"] },
      ],
    },
  ],
  ["bodies of 1,024 bytes at most", { maxBodyBytes: 1_024 }],
  [
    "a kind with bodies of 1,024 bytes at most",
    { kinds: [{ kind: "Widget", maxBodyBytes: 1_024 }, { kind: "Gadget" }] },
  ],
  [
    "names as short and as plain as the suite's",
    {
      kinds: ["Widget", "LongNamedWidget.of.a.group.example.com"].map((kind) => ({
        kind,
        names: "[a-z](?:[-a-z0-9]{0,30}[a-z0-9])?",
      })),
    },
  ],
  [
    "a kind with names of its own, before one with any",
    { kinds: [{ kind: "Unit", names: ".+\\.service" }, { kind: "Widget" }] },
  ],
  [
    "a kind that its format cannot say, beside one that it can",
    {
      formats: [...formats, "hcl"],
      kinds: [
        { kind: "Widget", formats },
        { kind: "Unit", formats: ["hcl"] },
      ],
    },
  ],
];

test.for(conformant)("%s: conformant", async (one) => {
  const report = await result(one[1], conformant.indexOf(one));
  expect(report?.errors).toEqual([]);
  expect(report?.requirements.length).toBeGreaterThan(isSoak ? 80 : 15);
  expect(
    report?.requirements
      .filter(({ status }) => status !== "passed")
      .map(({ id, message }) => `${id} ${message}`),
  ).toEqual([]);
});

test.each<[string, Declared, RegExp]>([
  [
    "cluster-scoped kinds only",
    { kinds: [{ kind: "Node", scope: "cluster" }] },
    /cannot test them yet: every kind is cluster-scoped/,
  ],
  [
    "a format that can say none of the kinds",
    { formats: ["hcl"], kinds: [{ kind: "Widget" }] },
    /cannot test them yet: no namespaced kind accepts a format that the suite writes/,
  ],
  [
    "names that end in what they are",
    { kinds: [{ kind: "Unit", names: ".+\\.service" }] },
    /cannot test them yet: no namespaced kind accepts the suite's names/,
  ],
  [
    "names that are too short",
    {
      kinds: [
        { kind: "Unit", names: "[-a-z0-9]{1,8}" },
        { kind: "Node", scope: "cluster" },
      ],
    },
    /cannot test them yet: no namespaced kind accepts the suite's names \(up to 32 lower-case/,
  ],
  [
    "bodies too small for a manifest",
    { maxBodyBytes: 200 },
    /cannot test them yet: maxBodyBytes is 200, and its manifests need up to 1024/,
  ],
  [
    "bodies of one kind too small for a manifest",
    { kinds: [{ kind: "Widget" }, { kind: "Tiny", maxBodyBytes: 1_023 }] },
    /cannot test them yet: maxBodyBytes is 1023/,
  ],
])("%s: cannot be tested, which is not a failure", async (_, declared, message) => {
  await expect(result(declared)).rejects.toThrow(message);
});
