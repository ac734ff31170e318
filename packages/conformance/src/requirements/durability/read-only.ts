/** DUR-030: what a read-only open shows, and what it leaves. */

import type { Revision, StoreBackend } from "@engenho/sdk";
import { assertResolves, fail, rejection, violate } from "../../checks/assertions.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { keepsBytes } from "../../checks/fixtures/kind-capabilities.ts";
import { reopenAs } from "../../checks/ways-to-open.ts";
import { type Context, withOwnStores } from "../../stores/context.ts";
import { durabilityMust, inSection } from "../chapters.ts";
import { comesFromPlugin } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import { lossIn } from "./files/filled-store.ts";
import { afterWrite, perform, type State, stateOf, type Write } from "./store-state.ts";

export const readOnlyRequirements: readonly Requirement[] = inSection("corruption", [
  durabilityMust({
    id: "DUR-030",
    title:
      "A plugin's open with `readOnly` shows every resource, and changes none. It changes no revision that another open would keep.",
    why: "Operators run `engenho get` and `engenho doctor` on stores that they must not disturb.",
    fix: "With `readOnly`, read everything that another open reads, including a log of recent writes. Do not repair, compact or migrate, and do not save the store in `close`.",
    reliesOn: ["CORE-100"],
    appliesTo: comesFromPlugin,
    check: withOwnStores(readingChangesNothing),
  }),
]);

type Revisions = ReadonlyMap<string, Revision>;

const earlierWrites: readonly Write[] = [
  { verb: "apply", name: "kept", value: "1" },
  { verb: "apply", name: "replaced", value: "1" },
  { verb: "apply", name: "deleted", value: "1" },
];

/** An open may move a log into a table. These writes are still in the log at the read-only open. */
const recentWrites: readonly Write[] = [
  { verb: "apply", name: "replaced", value: "2" },
  { verb: "delete", name: "deleted" },
  { verb: "apply", name: "added", value: "1" },
];

async function readingChangesNothing(context: Context): Promise<void> {
  const { subject } = context;
  const state = [...earlierWrites, ...recentWrites].reduce<State>(afterWrite, new Map());
  const store = await context.openAnother();
  for (const write of earlierWrites) await perform(store.backend, write);
  const earlier = await revisionsOf(store.backend);
  // A backend may renew its revisions in every open, and a system may change its own objects.
  const keepsRevisions =
    firstRenewed(earlier, await revisionsOf(await store.reopen())) === undefined &&
    keepsBytes(context.capabilities, fixturesOf(store.backend).kind);
  for (const write of recentWrites) await perform(store.backend, write);
  const before = await revisionsOf(store.backend);

  if ((await rejection(reopenAs(subject, store, "get"))) !== undefined)
    context.notApplicable("the store does not open with readOnly, which CORE-029 tests");
  const hidden = lossIn(await stateOf(store.backend, "in a read-only open"), state);
  const reopened = await assertResolves(store.reopen(), "reopening after a read-only open");
  const loss = lossIn(await stateOf(reopened, "after a read-only open"), state);
  if (loss !== undefined) {
    await assertSurvivesReopen(context, state);
    fail(`an open with readOnly has changed the store: afterwards, ${loss}`);
  }
  if (hidden !== undefined) fail(`in an open with readOnly, ${hidden}`);

  const renewed = firstRenewed(before, await revisionsOf(reopened));
  if (keepsRevisions && renewed !== undefined)
    fail(`an open with readOnly has changed the revision of ${renewed}, which other opens keep`);
}

/** Makes the same writes without a read-only open, so that this is not blamed for another loss. */
async function assertSurvivesReopen(context: Context, state: State): Promise<void> {
  const store = await context.openAnother();
  for (const writes of [earlierWrites, recentWrites]) {
    for (const write of writes) await perform(store.backend, write);
    await store.reopen();
  }
  const loss = lossIn(await stateOf(store.backend, "after a reopen"), state);
  if (loss !== undefined) violate("CORE-100", `after a close and a reopen, ${loss}`);
}

function firstRenewed(before: Revisions, after: Revisions): string | undefined {
  return [...before.keys()].find((name) => after.get(name) !== before.get(name));
}

async function revisionsOf(backend: StoreBackend): Promise<Revisions> {
  const { kind, format } = fixturesOf(backend);
  const { items } = await backend.list(kind, undefined, format);
  return new Map(items.map(({ ref, revision }) => [ref.name, revision]));
}
