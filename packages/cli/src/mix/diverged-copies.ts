/** Stops a repeated move before it overwrites what a client has written to a copy. */

import {
  findDiverged,
  findMisplaced,
  mayBeEdited,
  mayCascade,
  type Misplaced,
} from "@engenho/faces/internal";
import { formatReference, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { shellWord } from "../terminal/shell-word.ts";
import type { Parts } from "./parts.ts";
import { refuse } from "./refusals.ts";
import type { Decision } from "./rules/decide.ts";
import { routeOf } from "./rules/layout.ts";

/**
 * Compares by the recorded routes, because the file may already have others.
 *
 * @throws BackendError `conflict` if an unfinished move has left two versions of a resource.
 */
export async function refuseDivergedCopies(
  parts: Parts,
  { layout, matches, isShared }: Decision,
): Promise<void> {
  if (layout?.unfinished !== "move") return;
  const targetOf = (ref: ResourceRef): StoreBackend | undefined => {
    const id = routeOf(layout.routes, ref)?.part;
    const index = matches.find(({ part }) => part.id === id)?.store?.index;
    return index === undefined ? undefined : parts.all[index]?.store;
  };
  const [first, ...others] = await findDiverged(await findMisplaced(parts.assemble(), targetOf));
  if (first === undefined) return;
  const { ref, from, to } = first;
  const more = others.length > 0 ? `, like ${others.length} more` : "";
  // A paused mover may still delete the original.
  const preparation = isShared ? "end every other command on this mix, " : "";
  refuse(
    `${formatReference(ref)} differs between its original in ${from.name} and its copy in ${to.name}${more}, so one was edited during the unfinished move: ${preparation}compare the two, and ${adviceFor(first)}`,
  );
}

function adviceFor(one: Misplaced): string {
  if (mayCascade(one) || mayBeEdited(one))
    return "delete the one that you do not want; in a cluster, use kubectl delete --cascade=orphan, and first set the reclaim policy of a claim's volume to Retain";
  const { kind, name, namespace } = one.ref;
  const scope = namespace === undefined ? [] : ["-n", namespace];
  const words = [kind, name, ...scope, "--store", one.from.name].map(shellWord);
  const login = one.from.name.includes("***") ? ", once you have replaced ***" : "";
  return `delete the one that you do not want: engenho delete ${words.join(" ")} keeps the copy${login}`;
}
