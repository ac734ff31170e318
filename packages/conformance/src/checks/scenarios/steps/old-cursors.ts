/** Steps that make saved cursors outdated. */

import type { Cursor, ResourceFormat, StoreBackend } from "@engenho/sdk";
import { assertResolves, fail } from "../../assertions.ts";
import { recordWatch } from "../../watch-recorder.ts";
import { replaceWithNewStore } from "../lifecycle.ts";
import type { Scenario } from "../scenario.ts";
import { type Step, step } from "../step.ts";

/** Discards the system's change history with the subject's `compact` hook. */
export function compactHistory(): Step {
  return step(async (scenario) => {
    scenario.record("discard the system's change history with compact()");
    await scenario.instance.compact();
  });
}

/** The scope that {@link resumeCursorsOfEarlierRun} lists and watches. */
interface Scope {
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly format: ResourceFormat;
}

/** A list's cursor and the names of its items. */
interface Listing {
  readonly cursor: Cursor;
  readonly names: ReadonlySet<string>;
}

/**
 * Saves cursors, reopens the store, and resumes from them after fewer, as many and more writes than
 * the first run had. The store need not be durable, so this step cannot use the model. It ends by
 * switching to a new store.
 */
export function resumeCursorsOfEarlierRun(): Step {
  return step(async (scenario, random) => {
    const [place] = scenario.population.places;
    const scope = {
      kind: place.kind,
      namespace: place.namespace,
      format: scenario.bodies.fullestFormat(place.kind),
    };
    const create = async (name: string): Promise<void> => {
      const { as, body } = scenario.bodies.fresh(random, { ...place, name });
      await scenario.awaitCall(`apply of ${name}`, scenario.backend.apply(as, body));
    };
    scenario.record("create old-1 to old-6; after every second one, list and save the cursor");
    const saved: Listing[] = [];
    for (let count = 1; count <= 6; count++) {
      await create(`old-${count}`);
      if (count % 2 === 0) saved.push(await listNames(scenario, scope));
    }
    scenario.record("close the store and open it again");
    scenario.backend = await scenario.awaitLongCall("reopen", scenario.instance.openAnew());
    const created: string[] = [];
    for (const total of [4, 6, 9]) {
      scenario.record(
        `create resources up to new-${total}; resume a watch from each cursor of the first run`,
      );
      while (created.length < total) {
        const name = `new-${created.length + 1}`;
        await create(name);
        created.push(name);
      }
      const { names } = await listNames(scenario, scope);
      for (const since of saved)
        await assertCatchesUp(scenario.backend, scope, since, names, created);
    }
    await replaceWithNewStore(scenario);
  });
}

async function listNames(scenario: Scenario, { kind, namespace, format }: Scope): Promise<Listing> {
  const { items, cursor } = await scenario.awaitCall(
    "list",
    scenario.backend.list(kind, namespace, format),
  );
  return { cursor, names: new Set(items.map(({ ref }) => ref.name)) };
}

/**
 * Fails unless a reader that resumes from `since` ends up with `expected`. It must have `created`
 * by the first bookmark.
 */
async function assertCatchesUp(
  backend: StoreBackend,
  { kind, namespace, format }: Scope,
  since: Listing,
  expected: ReadonlySet<string>,
  created: readonly string[],
): Promise<void> {
  const what = `a watch resumed from a cursor that was issued before the store was reopened (after ${since.names.size} writes)`;
  const recorder = await assertResolves(
    recordWatch(backend, kind, namespace, format, { since: since.cursor }),
    what,
  );
  const copy = new Set(since.names);
  let hasBookmark = false;
  let wasReset = false;
  for (;;) {
    const missing = [...expected].filter((name) => !copy.has(name));
    const stale = [...copy].filter((name) => !expected.has(name));
    if (hasBookmark && missing.length + stale.length === 0) break;
    const gap = `${what} was ${wasReset ? "" : "not "}reset, and its reader lacks [${missing.join(", ")}] and wrongly has [${stale.join(", ")}]`;
    if (hasBookmark && missing.some((name) => created.includes(name))) fail(gap);
    const event = await recorder.next(hasBookmark ? gap : what);
    if (event.type === "reset") {
      copy.clear();
      hasBookmark = false;
      wasReset = true;
    } else if (event.type === "bookmark") hasBookmark = true;
    else if (event.type === "deleted") copy.delete(event.resource.ref.name);
    else copy.add(event.resource.ref.name);
  }
  await recorder.close();
}
