/** SNAP: snapshots and restores beside writers. */

import {
  BackendError,
  encodeSnapshot,
  type ResourceRef,
  type Revision,
  type StoreBackend,
} from "@engenho/sdk";
import { assert, assertEqual, fail } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { applyAll } from "../../harness/apply-manifests.ts";
import { fixturesOf, type Manifest } from "../../harness/fixtures.ts";
import { nextTurn } from "../../harness/next-turn.ts";
import { snapshotEntry } from "../../harness/snapshot-entry.ts";
import { contentOf } from "../../harness/store-content.ts";
import { beside, fill, scripted, times } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { bringsOwn } from "../takes-anything.ts";
import { restores, snapshots } from "../../harness/snapshot-claims.ts";
import { snapshotMust } from "./must.ts";

export const snapshotConcurrencyRequirements: readonly Requirement[] = [
  snapshotMust({
    id: "SNAP-015",
    title:
      "A write that is issued while a restore runs takes effect before it or after it, and its result tells which.",
    why: "A write that a restore swallows was acknowledged and is gone.",
    fix: "Let restore exclude writes: those before it end first, those after it wait.",
    appliesTo: restores,
    check: writesAreBeforeOrAfter,
  }),
  snapshotMust({
    id: "SNAP-017",
    title:
      "A snapshot that is taken while writes run shows one instant: of the whole store where `snapshot` is `consistent`, of each kind where it is `per-kind`.",
    why: "A backup that mixes two moments can hold a reference to what it lacks.",
    fix: 'Snapshot from an immutable view or within one read transaction, or claim `snapshot: "per-kind"`.',
    appliesTo: (...setup) => snapshots(setup[0]) && (setup[0].kinds === "any" || bringsOwn(setup)),
    check: scripted(fill, ...times(2, [beside("snapshot"), 4])),
  }),
];

/** One write of each sort on each sort of resource; what it resolves to says on which side it fell. */
async function writesAreBeforeOrAfter(context: CheckContext): Promise<void> {
  const { backend, capabilities, subject } = context;
  const fixtures = fixturesOf(backend);
  const manifest = (name: string, value: string): Manifest => fixtures.manifest({ name, value });
  const numbers = [1, 2, 3, 4, 5, 6, 7, 8];
  const restored = numbers.map((number) => manifest(`restored-${number}`, "restored"));
  const snapshot = encodeSnapshot(restored.map(snapshotEntry));
  for (let round = 0; round < 4; round++) {
    await backend.restore(Uint8Array.of(0x80));
    await applyAll(
      backend,
      numbers.map((number) => manifest(`old-${number}`, "old")),
    );
    const issue = (number: number): Promise<Attempt>[] => [
      attemptApply(backend, manifest(`old-${number}`, "written"), false),
      attemptApply(backend, manifest(`restored-${number}`, "written"), true),
      attemptDelete(backend, fixtures.ref(`old-${number + 1}`), false),
      attemptDelete(backend, fixtures.ref(`restored-${number + 1}`), true),
    ];
    const first = issue(1);
    for (let turn = 0; turn < round; turn++) await nextTurn();
    const restore = backend.restore(snapshot);
    for (let turn = 0; turn < round; turn++) await nextTurn();
    const second = issue(3);
    const [sequence] = await Promise.all([
      writeInSequence(backend, manifest),
      restore,
      ...first,
      ...second,
    ]);
    for (const attempt of await Promise.all([...first, ...second]))
      await assertTruthful(backend, attempt, fixtures.format);
    for (const attempt of sequence) await assertTruthful(backend, attempt, fixtures.format);
    const firstAfter = sequence.findIndex(({ side }) => side === "after");
    const stray =
      firstAfter < 0 ? undefined : sequence.slice(firstAfter).find(({ side }) => side === "before");
    if (stray !== undefined)
      fail(`${stray.what}, so came before it, but another that had ended already came after it`);
    if (capabilities.durability === "none" || subject?.crash === undefined) continue;
    const what = "what is stored after writes beside a restore, compared with what reads show";
    assertEqual(await contentOf(await context.crash()), await contentOf(backend), what);
  }
}

/** One write after the other: once one is after the restore, so are the rest. */
async function writeInSequence(
  backend: StoreBackend,
  manifest: (name: string, value: string) => Manifest,
): Promise<readonly Attempt[]> {
  const attempts: Attempt[] = [];
  for (const number of [5, 6, 7, 8]) {
    attempts.push(await attemptApply(backend, manifest(`restored-${number}`, "written"), true));
    await nextTurn();
    attempts.push(await attemptApply(backend, manifest(`old-${number}`, "written"), false));
  }
  return attempts;
}

/** A write beside a restore, and what its result says. */
interface Attempt {
  readonly ref: ResourceRef;
  /** Whether the restored state has the resource. */
  readonly isRestored: boolean;
  readonly side: "before" | "after";
  /** What an apply that came after leaves; undefined for a delete. */
  readonly revision: Revision | undefined;
  readonly what: string;
}

/** What was there decides between created and replaced: the old resources before, the restored ones after. */
async function attemptApply(
  backend: StoreBackend,
  { ref, format, body }: Manifest,
  isRestored: boolean,
): Promise<Attempt> {
  const { operation, revision } = await backend.apply(format, body);
  const side = (operation === "replaced") === isRestored ? "after" : "before";
  return {
    ref,
    isRestored,
    side,
    revision,
    what: `an apply that ${operation} ${ref.name} beside a restore`,
  };
}

async function attemptDelete(
  backend: StoreBackend,
  ref: ResourceRef,
  isRestored: boolean,
): Promise<Attempt> {
  const wasThere = await backend.delete(ref).then(
    () => true,
    (error: unknown) => {
      if (BackendError.is(error, "not_found")) return false;
      throw error;
    },
  );
  const side = wasThere === isRestored ? "after" : "before";
  const what = `a delete that found ${wasThere ? "" : "no "}${ref.name} beside a restore`;
  return { ref, isRestored, side, revision: undefined, what };
}

async function assertTruthful(
  backend: StoreBackend,
  attempt: Attempt,
  format: string,
): Promise<void> {
  const { ref, isRestored, side, revision, what } = attempt;
  const { items } = await backend.list(ref.kind, ref.namespace, format);
  const found = items.find((item) => item.ref.name === ref.name)?.revision;
  if (side === "after")
    assertEqual(found, revision, `${what}, so came after it: revision in the end`);
  else {
    assertEqual(
      found !== undefined,
      isRestored,
      `${what}, so came before it: whether it is there in the end`,
    );
    assert(
      revision === undefined || found !== revision,
      `${what}, so came before it, and yet its revision stands`,
    );
  }
}
