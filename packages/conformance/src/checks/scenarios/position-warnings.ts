/** What the contract's types promise about positions beyond CORE-079. `engenho serve` needs it. */

import { isDeepStrictEqual } from "node:util";
import { BackendError, type ResourceList, type ResourceRef } from "@engenho/sdk";
import { isOutage, rejection, warn } from "../assertions.ts";
import { recordWatch } from "../watch-recorder.ts";
import type { Random } from "./random.ts";
import type { Scenario } from "./scenario.ts";

/** Creates the resource, opens a watch, and replaces the resource. The store must be empty. */
export async function warnOfWatchPositions(
  scenario: Scenario,
  random: Random,
  ref: ResourceRef,
): Promise<void> {
  const { backend, bodies } = scenario;
  scenario.record("create the resource, watch it, and replace it");
  await scenario.apply(bodies.fresh(random, ref));
  const watch = await recordWatch(backend, ref.kind, ref.namespace, bodies.fullestFormat(ref.kind));
  const { added, position } = await watch.initialState("a watch");
  await scenario.apply(bodies.fresh(random, ref));
  const change = await watch.nextChange("a watch");
  await watch.close();

  const first = parsePosition(added[0]?.resource.position);
  const second = parsePosition(change.resource.position);
  const bookmark = parsePosition(position);
  if (!(first < second && first <= bookmark && bookmark < parsePosition(change.position)))
    warn(
      "watch positions",
      `a watch gave the position ${added[0]?.resource.position} to a resource, ${position} to the bookmark, and ${change.resource.position} to the resource's next version, so \`engenho serve\` shows wrong resource versions: give resources and bookmarks the positions that a list has`,
    );
}

/** Every comparison with a missing or malformed position is false. */
function parsePosition(position = ""): bigint | number {
  return /^\d+$/.test(position) ? BigInt(position) : Number.NaN;
}

/** A backend may refuse or ignore `atPosition`, but must not pass the present off as the past. */
export async function warnOfWrongPast(
  scenario: Scenario,
  random: Random,
  ref: ResourceRef,
): Promise<void> {
  const { backend, bodies } = scenario;
  const format = bodies.fullestFormat(ref.kind);
  scenario.record("list the kind, write the resource, and list at the earlier position");
  const earlier = await backend.list(ref.kind, undefined, format);
  const atPosition = String(earlier.position);
  await scenario.apply(bodies.fresh(random, ref));
  const listing = backend.list(ref.kind, undefined, format, { atPosition });
  const failure = await rejection(listing);
  if (BackendError.is(failure?.value, "unsupported") || isOutage(failure?.value)) return;
  if (failure === undefined) {
    const past = await listing;
    if (past.position !== atPosition) return;
    if (isDeepStrictEqual(revisionsIn(past), revisionsIn(earlier))) return;
  }
  warn(
    "atPosition",
    "a list with `atPosition` fails or shows another state than that position had, so `engenho serve` cannot continue a watch after a restart: return that state, or reject with `unsupported`",
  );
}

function revisionsIn({ items }: ResourceList): readonly string[] {
  return items.map(({ revision }) => revision);
}
