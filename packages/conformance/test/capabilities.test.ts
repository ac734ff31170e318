/** A backend that declares fewer capabilities than it has still conforms. */

import { createInMemoryBackend, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import {
  defineSubject,
  isConformant,
  type Requirement,
  requirements,
  runSuite,
  type Subject,
  wrapSubject,
} from "../src/index.ts";
import { type Declared, durableMemory } from "./support/durable-memory.ts";
import { shareOf } from "./support/share.ts";

/** The weaker values of each capability. */
const denials: Readonly<Record<string, Declared>> = {
  "no snapshot, no restore": {
    snapshot: "none",
    restore: "none",
    verbs: ["apply", "get", "list", "delete", "watch"],
  },
  "a restore that is resumable": { restore: "resumable" },
  "a snapshot per kind": { snapshot: "per-kind" },
  "no watch": { verbs: ["apply", "get", "list", "delete", "snapshot", "restore"], resume: false },
  "no preconditions": { preconditions: [] },
  "creates only": { preconditions: ["create"] },
  "no resume": { resume: false },
  "native only": { formats: ["native"] },
  "everything but hcl": { formats: ["yaml", "json", "native"] },
  "jobs in hcl only": { formats: ["hcl"], kinds: [{ kind: "Job" }] },
  "jobs in hcl and native": {
    formats: ["hcl", "native"],
    kinds: [{ kind: "Job", scope: "namespaced", defaultNamespace: "default" }],
  },
  "hcl, and no kind that it can say": { kinds: [{ kind: "ConfigMap" }] },
  "json only": { formats: ["json"] },
  "small bodies": { maxBodyBytes: 8_192 },
  "two kinds": { kinds: [{ kind: "ConfigMap" }, { kind: "Job", scope: "namespaced" }] },
  "preconditions for the second kind only": {
    preconditions: [],
    kinds: [{ kind: "Job" }, { kind: "ConfigMap", preconditions: ["create", "replace", "delete"] }],
  },
  "no preconditions for the first kind": {
    kinds: [{ kind: "Job", preconditions: [] }, { kind: "ConfigMap" }],
  },
  "one kind": { kinds: [{ kind: "Job" }] },
  "read-your-writes": { reads: "read-your-writes" },
};

const memory = (declared: Declared): Subject =>
  defineSubject({
    name: "in-memory",
    open: () => createInMemoryBackend({ capabilities: declared }),
  });

const failuresOf = async (
  subject: Subject,
  filter?: string,
  requested: readonly Requirement[] = requirements,
): Promise<string[]> => {
  const lives = { seed: 1, thoroughSeconds: 0.3 };
  const report = await runSuite([subject], requested, { ...lives, full: false, filter });
  const failed = report.subjects[0]?.requirements.filter(({ status }) => status !== "passed") ?? [];
  expect(isConformant(report)).toBe(failed.length === 0);
  return failed.map(({ id, message }) => `${id} ${message}`);
};

/** Capabilities that affect only a few profiles. A soak run uses all profiles. */
const bearsOn: Readonly<Record<string, string>> = {
  "a restore that is resumable": "SNAP-",
  "a snapshot per kind": "SNAP-",
  "no snapshot, no restore": "/^(CORE|CONC)-/",
  "no watch": "/^(CORE|CONC|SNAP)-/",
  "creates only": "/^(CORE|CONC)-/",
  "no resume": "/^(WATCH|CONC)-/",
  "everything but hcl": "CORE-",
  "two kinds": "CORE-",
  "one kind": "/^(CORE|SNAP)-/",
  "no preconditions": "/^(CORE|CONC)-/",
  "jobs in hcl and native": "/^(CORE|SNAP)-/",
  "hcl, and no kind that it can say": "CORE-",
  "preconditions for the second kind only": "/^(CORE|CONC)-/",
  "no preconditions for the first kind": "/^(CORE|CONC)-/",
  "read-your-writes": "CONC-",
  // correct-backends.test.ts tests backends with these.
  "native only": "CORE-01",
  "json only": "CORE-01",
  "small bodies": "CORE-01",
};

describe("claiming less is conformant", () => {
  test.each(Object.entries(denials))("%s", async (name, declared) => {
    const filter = process.env["SOAK"] === "true" ? undefined : bearsOn[name];
    const requested = shareOf(requirements, Object.keys(denials).indexOf(name));
    expect(await failuresOf(memory(declared), filter, requested)).toEqual([]);
  });
});

/** The same backends with different declared capabilities. */
function declaring(subject: Subject, declared: Declared): Subject {
  return wrapSubject(subject, (backend) =>
    wrapBackend(backend, { capabilities: { ...backend.capabilities, ...declared } }),
  );
}

function withoutReopen({ name, open }: Subject): Subject {
  return defineSubject({ name, open });
}

type Fields = Record<string, unknown>;
const addStatus = (live: Fields): Fields => ({ ...live, status: { ready: true } });

/** A system that modifies its objects, so the JSON that is read differs from what was applied. */
function altered(declared: Declared, alter: (live: Fields) => Fields): Subject {
  const open = async (): Promise<StoreBackend> => {
    const backend = await createInMemoryBackend({ capabilities: { formats: ["json"] } });
    const get: StoreBackend["get"] = async (...args) => {
      const read = await backend.get(...args);
      const live = alter(JSON.parse(new TextDecoder().decode(read.body)));
      return { ...read, body: new TextEncoder().encode(JSON.stringify(live)) };
    };
    return wrapBackend(backend, { get });
  };
  return declaring({ name: "altered", open }, { formats: ["json"], ...declared });
}

test("requirements that need a missing reopen hook are skipped", async () => {
  const subject = withoutReopen(durableMemory({ sharing: "exclusive" }));
  const report = await runSuite([subject], requirements, {
    seed: 1,
    full: false,
    filter: "CORE-017",
  });
  expect(report.subjects[0]?.requirements[0]).toMatchObject({ status: "skipped" });
  expect(report.subjects[0]?.profiles).toMatchObject({ core: { result: "partial", skipped: 1 } });
});

test("a system that adds fields of its own conforms if it declares semantic fidelity", async () => {
  const subject = altered({ fidelity: "semantic" }, addStatus);
  expect(await failuresOf(subject, "/CORE-0(19|61)/")).toEqual([]);
});

describe("a capability that cannot be tested is skipped, not passed", () => {
  const untried: readonly (readonly [capability: string, subject: Subject, id: string])[] = [
    [
      "power-loss durability without a cutPower hook",
      declaring(durableMemory({}), { durability: "power-loss" }),
      "CORE-105",
    ],
    [
      "external writes without a way to make one",
      declaring(memory({}), { externalWrites: true }),
      "CORE-020",
    ],
  ];

  test.each(untried)("%s", async (_, subject, id) => {
    const report = await runSuite([subject], requirements, { seed: 1, full: false, filter: id });
    const [tested] = report.subjects[0]?.requirements ?? [];
    expect(tested?.status).not.toBe("passed");
    expect(report.subjects[0]?.profiles.core?.result).not.toBe("conformant");
  });
});
