/** The suite, over a directory: on a recorded disk, with a journal there, with threads, and with other writers. */

import { join } from "node:path";
import { defineSubject, type Profile, requirements, type StoreContext } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import type { StoreBackend } from "@engenho/sdk";
import subject, { journalSubject } from "../conformance.ts";
import { createFsBackend } from "../src/index.ts";

const seed = Number(process.env["SEED"]);
const isSoak = process.env["SOAK"] === "true";

/** Opening, closing, order, buffers and positions. The rest of core does not depend on the way that a write takes to the disk. */
const ofCore = /^CORE-(0[05]|04[78]|079|1(?!01))/;

/** What a restore leaves: alone, beside writes and after an end. */
const ofRestores = /^SNAP-0(0[45]|1[3-589]|24)/;

/** Sudden ends and damage, but for ends at each step of sequences and of openings, which take the first subject's steps. */
const ofDurability = /^DUR-0(?!08|09|10)/;

/** The first subject is judged by everything; of the others, what differs from it is. The soak asks them all of these profiles. */
const of = (asked: readonly RegExp[], ...profiles: readonly Profile[]): object => ({
  seed,
  thoroughSeconds: 1,
  timeoutMs: 120_000,
  requirements: requirements.filter(({ id, profile }) =>
    isSoak ? profiles.includes(profile) : asked.some((ids) => ids.test(id)),
  ),
});

// `npm start` takes a quick look at every requirement, in tests/packaging/readme.test.ts. This adds large stores and other seeds.
if (isSoak) conformance(subject, { seed, timeoutMs: 120_000, full: true });
// Writes take another way to the disk. journal-replay.test.ts ends its openings at every step.
conformance(
  journalSubject,
  of([ofCore, ofDurability, ofRestores], "core", "durability", "snapshot"),
);

const { crash, outside, samples } = subject;
// Where threads read, root reads everything: nothing can be kept from them.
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
  // Threads write and read, and nothing is synced.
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
  // Others tell readers of changes.
  of([/^WATCH-00[1-3]/, /^EXT-/], "watch", "external"),
);

function openWithOthers({ directory }: StoreContext): Promise<StoreBackend> {
  const root = join(directory, "store");
  return createFsBackend({ root, durability: "process", externalWrites: true });
}

function openForProcess({ directory }: StoreContext): Promise<StoreBackend> {
  return createFsBackend({ root: join(directory, "store"), durability: "process" });
}
