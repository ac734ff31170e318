/** The basic requirements: what they find, when they run, and how a smoke run is reported. */

import { setTimeout as sleep } from "node:timers/promises";
import { createBackend, referenceKey, type ResourceRef, type StoredEntry } from "@engenho/sdk";
import { expect, test } from "vitest";
import { renderBadgeEndpoint } from "../src/report/badge.ts";
import { replayCommand } from "../src/report/replay-command.ts";
import { requirements } from "../src/requirements/index.ts";
import { runSuite } from "../src/run/run-suite.ts";
import type { Subject } from "../src/subject/subject.ts";
import { fakeSubject, requirement, runAll } from "./support/fake-backend.ts";
import { runHere } from "./support/run-command.ts";

interface Mistake {
  readonly keyOf?: (ref: ResourceRef) => string;
  readonly merge?: (old: StoredEntry, next: StoredEntry) => StoredEntry;
  readonly mostLoaded?: number;
}

function mapSubject({ keyOf = referenceKey, merge, mostLoaded }: Mistake): Subject {
  const stores = new Map<string, Map<string, StoredEntry>>();
  const open: Subject["open"] = ({ directory }) => {
    const rows = stores.get(directory) ?? new Map<string, StoredEntry>();
    stores.set(directory, rows);
    return createBackend(
      {
        load: async () => ({ entries: [...rows.values()].slice(0, mostLoaded) }),
        async put(entry) {
          const old = rows.get(keyOf(entry.ref));
          rows.set(keyOf(entry.ref), old && merge ? merge(old, entry) : entry);
        },
        remove: async (ref) => void rows.delete(keyOf(ref)),
        close: async () => {},
      },
      { name: "map", capabilities: { durability: "process", sharing: "private" } },
    );
  };
  return { name: "map", open, reopen: open };
}

test.each<[string, Mistake, string | undefined]>([
  ["no mistake", {}, undefined],
  ["a put that ignores an existing key", { merge: (old) => old }, "CORE-100"],
  ["a load of only one page", { mostLoaded: 250 }, "CORE-106"],
  ["a lossy escape", { keyOf: (ref) => referenceKey(ref).replaceAll("?", "_") }, "CORE-030"],
])("a smoke run finds %s", async (_, mistake, id) => {
  const options = { smoke: true, repeatFailures: false };
  const report = await runAll(requirements, mapSubject(mistake), options);
  const failed = report.requirements.filter(({ status }) => status === "failed");
  expect((failed.find((each) => each.id === id) ?? failed[0])?.id).toBe(id);
});

test("with bail, each stage ends before the next starts", async () => {
  const ended: string[] = [];
  const endAfter = (name: string, ms: number) => async () => void ended.push(await sleep(ms, name));
  const suite = [
    requirement("T-1", endAfter("other", 0), { cost: "sleeping" }),
    requirement("T-2", endAfter("external", 30), { cost: "basic", profile: "external" }),
    requirement("T-3", endAfter("basic", 60), { cost: "basic" }),
    requirement("T-4", endAfter("first", 90), { cost: "first" }),
  ];
  await runAll(suite, fakeSubject(), { bail: true });
  expect(ended).toEqual(["first", "basic", "external", "other"]);
});

test("a smoke run has a yellow badge, and its failures replay at the same size", async () => {
  const suite = [requirement("T-1", () => {}, { cost: "basic" }), requirement("T-2", () => {})];
  const report = await runSuite([fakeSubject()], suite, { smoke: true });
  expect(report.requirements).toMatchObject([{ id: "T-1" }]);
  expect(JSON.parse(renderBadgeEndpoint(report))).toMatchObject({
    message: expect.stringContaining("smoke run"),
    color: "yellow",
  });
  const subjects = [{ module: "a.ts", requirements: [] }];
  expect(replayCommand({ ...report, command: "conformance" }, subjects, "T-1")).toBe(
    "conformance a.ts --filter T-1 --seed 1 --quick",
  );
});

test("--smoke --list prints the basic requirements", async () => {
  const { stdout } = await runHere(["--smoke", "--list"]);
  expect(stdout).toContain("CORE-034");
  expect(stdout).toContain("CORE-123");
  expect(stdout).not.toContain("DUR-024");
});
