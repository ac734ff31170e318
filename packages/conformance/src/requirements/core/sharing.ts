/** CORE 016–018, 020 and 021: what a store keeps, and who else may open it. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { assertBytes, assertEqual, fail, rejection, show } from "../../checkers/assertions.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { keepsBytes } from "../../fixtures/kind-claims.ts";
import { chorus, flood, follow, join, restart, scriptedWith } from "../../scenarios/index.ts";
import { coreMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { assertVerbsWork } from "./verbs-work.ts";

export const sharingRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-016",
    title:
      "A store whose `durability` is `none` may be empty when it is opened anew, or not; it takes every verb, and whatever it shows is as it was applied.",
    why: "Its user expects to lose everything, and not to find half a manifest, or a store that cannot be opened any more.",
    fix: "Drop in `load` what cannot be read whole; or let `open` begin with nothing.",
    appliesTo: ({ durability }) => durability === "none",
    check: whatIsKeptIsWhole,
  }),
  coreMust({
    id: "CORE-017",
    title:
      "While an `exclusive` store is open, opening it again is `locked`; once it is closed, it opens.",
    why: "Two writers of a store that is made for one corrupt it.",
    fix: "Take a lock of the system's (a kernel lock, an exclusive transaction) in `open`, throw `locked` when it is held, and free it in `close` and when opening fails.",
    appliesTo: ({ sharing }) => sharing === "exclusive",
    check: scriptedWith("reopen", join(), join(), restart),
  }),
  coreMust({
    id: "CORE-018",
    title:
      "A `shared` store can be opened twice, and each handle sees what the other one has written: at once if `reads` is `linearizable`.",
    why: "Replicas of a service share a store to see each other's writes; a stale mirror makes each of them undo the others' work.",
    fix: 'Read from the system rather than from memory, or claim `sharing: "exclusive"`, or `reads: "read-your-writes"`.',
    appliesTo: ({ sharing }) => sharing === "shared",
    check: scriptedWith("reopen", join(), [chorus, 4]),
  }),
  coreMust({
    id: "CORE-020",
    title:
      "With `externalWrites`, what another handle of the store writes is seen by this one's reads and watches, without anything being asked of it.",
    why: "A controller that misses what others change acts on a world that is gone.",
    fix: "Feed the system's own change notification into reads and watches, or claim `externalWrites: false`.",
    // Where nobody else has a handle, the subject's `outside` is who writes: the profile `external` asks.
    appliesTo: ({ externalWrites, sharing }, { outside }) =>
      externalWrites && (sharing === "shared" || outside === undefined),
    check: scriptedWith("outside", follow, [flood, 3], join(), [chorus, 4]),
  }),
  coreMust({
    id: "CORE-021",
    title:
      "Opening a `private` store again while it is open is `locked`, or makes a store of its own: neither handle sees, changes or loses what the other one writes.",
    why: "Two programs on one directory that nobody locks overwrite each other's files, and nothing tells either of them.",
    fix: 'If handles meet in one place (a directory, a table), take a lock in `open`, throw `new BackendError("locked", …)` while somebody else holds it, and claim `sharing: "exclusive"`; where others\' writes are followed, claim `shared`.',
    appliesTo: ({ sharing, durability }, { reopen }) =>
      sharing === "private" && (reopen !== undefined || durability !== "none"),
    check: privateStoresAreApart,
  }),
];

async function whatIsKeptIsWhole(context: CheckContext): Promise<void> {
  const { backend, capabilities } = context;
  const fixtures = fixturesOf(backend);
  const applied = [1, 2].map((value) => fixtures.manifest({ name: "forgotten", value }));
  for (const each of applied) await backend.apply(each.format, each.body);
  const reopened = await context.openAnew();
  const { items } = await reopened.list(fixtures.kind, undefined, fixtures.format);
  for (const { ref, format, body } of items) {
    const what = "what a store without durability shows when it is opened anew";
    assertEqual(ref.name, "forgotten", `${what}: name`);
    const value = fixtures.valueOf({ format, body });
    const whole = applied.find((manifest) => fixtures.valueOf(manifest) === value);
    if (whole === undefined) fail(`${what} was never applied: ${show(body)}`);
    if (keepsBytes(capabilities, ref.kind)) assertBytes(body, whole.body, what);
  }
  await assertVerbsWork(reopened, "on a store without durability, opened anew");
}

async function privateStoresAreApart(context: CheckContext): Promise<void> {
  const { backend, capabilities } = context;
  const fixtures = fixturesOf(backend);
  const mine = fixtures.manifest({ name: "both", value: "first" });
  await backend.apply(mine.format, mine.body);
  let other: StoreBackend;
  try {
    other = await context.openAgain();
  } catch (error) {
    if (BackendError.is(error, "locked")) return;
    throw error;
  }
  if (other.resourceCount() > 0) notPrivate("a second handle of the store sees what the first has");
  const theirs = fixtures.manifest({ name: "both", value: "second" });
  const further = fixtures.manifest({ name: "second-only" });
  for (const { format, body } of [theirs, further]) await other.apply(format, body);
  await isAsWritten(backend, "after a second handle has written");
  await other.close();
  if (capabilities.durability === "none") return;
  await isAsWritten(await context.reopen(), "after both handles were closed, opened again");

  async function isAsWritten(store: StoreBackend, when: string): Promise<void> {
    const failure = await rejection(store.get(mine.ref, mine.format));
    if (failure !== undefined)
      notPrivate(`the first handle's write is lost ${when}: ${show(failure.value)}`);
    if (fixtures.valueOf(await store.get(mine.ref, mine.format)) !== "first")
      notPrivate(`the first handle's write has become the second's ${when}`);
    if (store.resourceCount() !== 1)
      notPrivate(`the first handle's store holds what the second has written ${when}`);
  }
}

function notPrivate(what: string): never {
  fail(`${what}: claim sharing "exclusive", and hold a lock while the store is open, or "shared"`);
}
