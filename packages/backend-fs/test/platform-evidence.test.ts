/**
 * Filesystem probes report real behaviour, clean up after themselves, and reject unsuitable
 * filesystems.
 */

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { obstacles } from "../src/evidence/admission.ts";
import { gatherEvidence } from "../src/evidence/gather-evidence.ts";
import type { StorePathEvidence } from "../src/evidence/platform-evidence.ts";
import { letterCaseOf } from "../src/evidence/probes.ts";
import { lockRoot } from "../src/root-lock.ts";
import { fillUp, mountFilesystem } from "./mounted-filesystem.ts";
import { failureOf, makeDirectory, open, podManifest } from "./support.ts";

async function evidenceOf(root: string): Promise<StorePathEvidence> {
  const lock = await lockRoot(root);
  try {
    return (await gatherEvidence(root)).storePath;
  } finally {
    await lock.release();
  }
}

const sound = {
  fileSync: "accepted",
  directorySync: "accepted",
  renameOver: "replaces",
  noFollow: "refuses-links",
  hardLinks: "made",
  positionalReads: "exact",
  fileTimes: "microseconds",
  nameBytes: 255,
  letterCase: "distinct",
  unicode: "distinct",
} as const;

test("diagnostics report the probe results, and no probe files remain", async () => {
  const root = makeDirectory();
  const before = Date.now();
  const { platform } = (await open(root)).diagnostics();
  expect(platform).toEqual({
    evidence: {
      observedAt: expect.any(Number),
      host: { platform: process.platform, monotonicClock: "process-local" },
      storePath: expect.objectContaining(sound),
    },
    admission: {
      durability: "power-loss",
      persistence: "assured",
      replacement: "rename",
      links: "refused",
    },
    profile: null,
    untried: [],
  });
  const { observedAt } = (platform as { evidence: { observedAt: number } }).evidence;
  expect(observedAt).toBeGreaterThanOrEqual(before);
  expect(readdirSync(root).sort()).toEqual([".gitattributes", "_lock", "_meta.json"]);
});

test("tmpfs accepts fsync but is refused for durability power-loss", async ({ skip }) => {
  const root = await mountFilesystem("tmpfs", skip);
  const evidence = await evidenceOf(root);
  expect(evidence).toEqual({ ...sound, filesystem: "tmpfs", storage: "memory" });
  expect(obstacles(evidence, "process")).toEqual([]);
  expect(obstacles(evidence, "power-loss")).toEqual([
    "is in memory and cannot survive a power loss",
  ]);
  expect((await failureOf(open(root))).code).toBe("unsupported");
  await open(root, { durability: "process" });
});

test("exFAT is refused for its coarse times", async ({ skip }) => {
  const root = await mountFilesystem("exfat", skip);
  expect(await evidenceOf(root)).toMatchObject({
    filesystem: "fuse",
    letterCase: "folded",
    noFollow: "no-links",
    hardLinks: "refused",
    renameOver: "replaces",
  });
  const failure = await failureOf(open(root));
  expect(failure).toMatchObject({ code: "unsupported", outcome: "none", retryable: false });
  expect(failure.reason).toContain(
    `the filesystem of ${root} (fuse) does not store modification times`,
  );
  expect(readdirSync(root)).toEqual(["_lock"]);
});

test("exFAT is detected as case-insensitive whatever the case of its lock file", async ({
  skip,
}) => {
  const root = await mountFilesystem("exfat", skip);
  writeFileSync(join(root, "_LOCK"), "");
  expect(await letterCaseOf(root, "_lock")).toBe("folded"); // the only probe that works on a full disk
  expect(await evidenceOf(root)).toMatchObject({ letterCase: "folded" });
  expect((await failureOf(open(root, { durability: "process" }))).code).toBe("unsupported");
  expect(readdirSync(root)).toEqual(["_LOCK"]);
});

test("ext4 with small inodes has only whole-second times and is refused", async ({ skip }) => {
  const root = await mountFilesystem("ext4 with small inodes", skip);
  expect(await evidenceOf(root)).toMatchObject({ filesystem: "ext", fileTimes: "coarse" });
  const failure = await failureOf(open(root));
  expect(failure.code).toBe("unsupported");
  expect(failure.reason).toContain(
    "does not store modification times with the microsecond precision",
  );
});

test("a store moved to exFAT is refused and not modified", async ({ skip }) => {
  const root = await mountFilesystem("exfat", skip);
  mkdirSync(join(root, "Pod"));
  writeFileSync(join(root, "_meta.json"), '{"format_version":1,"face_name":"engenho"}');
  writeFileSync(join(root, "Pod/kept"), "mine");
  expect((await failureOf(open(root))).code).toBe("unsupported");
  expect(readFileSync(join(root, "Pod/kept"), "utf8")).toBe("mine");
  expect(readdirSync(root).sort()).toEqual(["Pod", "_lock", "_meta.json"]);
});

test("a full disk reports partial results and opens", async ({ skip }) => {
  const root = await mountFilesystem("tmpfs", skip);
  const backend = await open(root, { durability: "process" });
  await backend.apply("yaml", podManifest("kept"));
  await backend.close();
  fillUp(root);
  // On tmpfs, directories and links need no blocks, but file contents do.
  const { platform } = (await open(root, { durability: "process" })).diagnostics();
  expect(platform).toMatchObject({
    evidence: {
      storePath: { fileSync: "unknown", directorySync: "accepted", letterCase: "distinct" },
    },
    admission: { replacement: "unproven" },
  });
});

test("a separate upper-case _LOCK file is not mistaken for case folding", async () => {
  const root = makeDirectory();
  await (await open(root)).close();
  writeFileSync(join(root, "_LOCK"), "");
  expect(await evidenceOf(root)).toMatchObject({ letterCase: "distinct" });
});

const probing = ".engenho-probe";

test("probe files left by a killed process are removed", async () => {
  const root = makeDirectory();
  mkdirSync(join(root, probing));
  for (const name of ["file", "hard-link", "n".repeat(255), "é", "é"]) {
    writeFileSync(join(root, probing, name), "");
  }
  symlinkSync("file", join(root, probing, "symbolic-link"));
  await open(root);
  expect(readdirSync(root).sort()).toEqual([".gitattributes", "_lock", "_meta.json"]);
});

test.each(["notes", "file/notes"])(
  "a foreign %s in the probe directory is not removed",
  async (path) => {
    const root = makeDirectory();
    const mine = join(root, probing, path);
    mkdirSync(join(mine, ".."), { recursive: true });
    writeFileSync(mine, "mine");
    const failure = await failureOf(open(root));
    expect(failure.code).toBe("conflict");
    expect(failure.message).toContain(join(root, probing));
    expect(readFileSync(mine, "utf8")).toBe("mine");
  },
);

test("a symbolic link in place of the probe directory is not followed", async () => {
  const root = makeDirectory();
  const outside = makeDirectory();
  writeFileSync(join(outside, "file"), "mine");
  symlinkSync(outside, join(root, probing));
  expect((await failureOf(open(root))).code).toBe("conflict");
  expect(readFileSync(join(outside, "file"), "utf8")).toBe("mine");
});

test.each<[keyof StorePathEvidence, string]>([
  ["renameOver", "refused"],
  ["noFollow", "follows-links"],
  ["nameBytes", "143"],
  ["fileTimes", "coarse"],
])("without %s %s a store is refused at any durability", (fact, value) => {
  const path = { ...sound, filesystem: "ext", storage: "disk", [fact]: value } as StorePathEvidence;
  expect(
    obstacles({ ...path, ...(fact === "nameBytes" ? { nameBytes: 143 } : {}) }, "process"),
  ).toHaveLength(1);
});

test.each<[keyof StorePathEvidence, string]>([
  ["fileSync", "refused"],
  ["directorySync", "refused"],
  ["storage", "memory"],
])("with %s %s durability power-loss is refused", (fact, value) => {
  const path = { ...sound, filesystem: "ext", storage: "disk", [fact]: value } as StorePathEvidence;
  expect(obstacles(path, "process")).toEqual([]);
  expect(obstacles(path, "power-loss")).toHaveLength(1);
});
