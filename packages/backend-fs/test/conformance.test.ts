/**
 * Runs the conformance suite on a directory: on a recorded disk, with a journal, with threads, and
 * with external writers.
 */

import { join } from "node:path";
import { defineSubject, type Profile, requirements, type StoreContext } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import type { StoreBackend } from "@engenho/sdk";
import subject, { journalSubject } from "../conformance.ts";
import { createFsBackend } from "../src/index.ts";

const seed = Number(process.env["SEED"]);
const isSoak = process.env["SOAK"] === "true";

/**
 * Opening, closing, ordering, buffers and positions. Other core requirements do not depend on the
 * write path.
 */
const ofCore = /^CORE-(0[05]|04[78]|079|1(?!01))/;

/** Restores: alone, concurrent with writes, and after a crash. */
const ofRestores = /^SNAP-0(0[45]|1[3-589]|24)/;

/**
 * Crashes and corruption, except the exhaustive crash points, which only the first subject exposes.
 */
const ofDurability = /^DUR-0(?!08|09|10)/;

/**
 * The first subject runs every requirement, and the others run those that their configuration
 * affects. With SOAK=true they run whole profiles.
 */
const of = (asked: readonly RegExp[], ...profiles: readonly Profile[]): object => ({
  seed,
  thoroughSeconds: 1,
  timeoutMs: 120_000,
  requirements: requirements.filter(({ id, profile }) =>
    isSoak ? profiles.includes(profile) : asked.some((ids) => ids.test(id)),
  ),
});

// `npm start` already runs every requirement in quick mode. This adds large stores and other seeds.
if (isSoak) conformance(subject, { strict: true, seed, timeoutMs: 120_000, full: true });
// The journal changes the write path. journal-replay.test.ts crashes its recovery at every step.
conformance(
  journalSubject,
  of([ofCore, ofDurability, ofRestores], "core", "durability", "snapshot"),
);

const { crash, outside, samples } = subject;
// Worker threads running as root can read any file, so unreadable files cannot be simulated.
const { truncate, outdate } = subject.damage ?? {};
const damage = truncate && { truncate, ...(outdate && { outdate }) };

conformance(
  defineSubject({
    name: "filesystem, process",
    open: openForProcess,
    reopen: openForProcess,
    ...(crash && { crash }),
    ...(damage && { damage }),
    ...(outside && { outside }),
    ...(samples && { samples }),
  }),
  // Worker threads do the I/O, without fsync.
  of(
    [/^CORE-(00[1-5]|10[0-3])/, /^CONC-0(0[1-3]|1[12])/, /^DUR-0(04|06|07|12)/],
    "core",
    "concurrency",
    "durability",
  ),
);

conformance(
  defineSubject({
    name: "filesystem, external writes",
    open: openWithOthers,
    reopen: openWithOthers,
    ...(crash && { crash }),
    ...(damage && { damage }),
    ...(outside && { outside }),
    ...(samples && { samples }),
  }),
  // Changes reach readers through the change stream.
  { ...of([/^WATCH-00[1-3]/, /^EXT-/], "watch", "external"), strict: true },
);

function openWithOthers({ directory }: StoreContext): Promise<StoreBackend> {
  const root = join(directory, "store");
  return createFsBackend({ root, durability: "process", externalWrites: true });
}

function openForProcess({ directory }: StoreContext): Promise<StoreBackend> {
  return createFsBackend({ root: join(directory, "store"), durability: "process" });
}
