/** The suite, over a directory: on a recorded disk, with a journal there, with threads, and with other writers. */

import { join } from "node:path";
import { defineSubject, type Profile, requirements, type StoreContext } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import type { StoreBackend } from "@engenho/sdk";
import subject, { journalSubject } from "../conformance.ts";
import { createFsBackend } from "../src/index.ts";

const seed = Number(process.env["SEED"]);
const isSoak = process.env["SOAK"] === "true";

/** Of the variants only the soak asks it: DUR-011 ends the journal at every step too, and the others take the first subject's steps. */
const everySequence = "DUR-008";

/** Most of core is answered by the SDK, whatever is below it. Closing, references, order, buffers, aborts and positions are not. */
const ofSdk = /^CORE-0(?!4[78]|79)[46-9]/;

/** The first subject is judged by everything, and lives longer; of the others, what differs from it is. */
const of = (...profiles: readonly Profile[]): object => ({
  seed,
  thoroughSeconds: 1,
  timeoutMs: 120_000,
  requirements: requirements.filter(
    ({ id, profile }) =>
      profiles.includes(profile) && (isSoak || (id !== everySequence && !ofSdk.test(id))),
  ),
});

// `npm start` judges it by everything, in tests/packaging/readme.test.ts. This adds other seeds and full sizes.
if (isSoak) conformance(subject, { seed, timeoutMs: 120_000, thoroughSeconds: 3, full: true });
// Writes take another way to the disk.
conformance(journalSubject, of("core", "durability", "snapshot"));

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
  of("core", "concurrency", "durability"),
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
  of("watch", "external"),
);

function openWithOthers({ directory }: StoreContext): Promise<StoreBackend> {
  const root = join(directory, "store");
  return createFsBackend({ root, durability: "process", externalWrites: true });
}

function openForProcess({ directory }: StoreContext): Promise<StoreBackend> {
  return createFsBackend({ root: join(directory, "store"), durability: "process" });
}
