/** Says why a mix is refused, how to undo the mistake, and what going on would lose. */

import { BackendError, formatReference, redactAddress, type ResourceRef } from "@engenho/sdk";
import { Explanation, type Lines } from "../terminal/explanation.ts";
import { shellWord } from "../terminal/shell-word.ts";
import type { Parts } from "./parts.ts";
import type { Match, Member } from "./rules/compare.ts";
import type { Decision } from "./rules/decide.ts";
import { hasKey, replacedMark, stampOf } from "./rules/layout.ts";
import { argumentFor, findProblems, isLost, type Problem } from "./rules/problems.ts";

const maxListed = 10;

/** Each problem in a few words, for the first line of a refusal. */
const titles: Readonly<Record<Problem["code"], string>> = {
  missing: "a part is missing",
  old: "a part is an old copy",
  copy: "a copy stands in for a part",
  foreign: "a copy would replace a part of another file",
  taken: "a store belongs to another mix",
  twin: "the file names one part twice",
  former: "a store is no longer a part",
  unknown: "a store is not known as a part",
  stale: "a store holds leftovers",
  shared: "another file uses a part",
  outdated: "the routes are outdated",
  rerouted: "the mix has changed",
  restoring: "a restore is unfinished",
  misplaced: "resources would have to move",
  unmoved: "a move is due",
};

/** @param lines How a terminal shows the reason. */
export function refuse(reason: string, lines?: Lines): never {
  const cause = lines && { cause: new Explanation(reason, lines) };
  throw new BackendError("conflict", reason, { verb: "open", ...cause });
}

export function refuseProblems(parts: Parts, decision: Decision): never {
  refuse(describeProblems(parts, decision), explainProblems("the mix is refused", parts, decision));
}

/** One line with every problem of the decision, and one `forget` that accepts them all. */
export function describeProblems(parts: Parts, decision: Decision): string {
  const { clauses, losses } = refusalOf(parts, decision);
  return `${clauses.join("; ")} ${losses.join(", and ")}`.trimEnd();
}

/** The same for a terminal: what is wrong, and then a line for each problem and each loss. */
export function explainProblems(verdict: string, parts: Parts, decision: Decision): Lines {
  const { clauses, losses } = refusalOf(parts, decision);
  const wrong = new Set(decision.problems.map(({ code }) => titles[code]));
  return [
    `${verdict}: ${[...wrong].join(", and ")}`,
    ...clauses,
    ...losses.map((loss) => `  ${loss}`),
  ];
}

/** The losses complete the last clause. */
function refusalOf(
  parts: Parts,
  decision: Decision,
): { readonly clauses: readonly string[]; readonly losses: readonly string[] } {
  const { problems } = decision;
  const clauses = problems.flatMap((one) => describe(parts, decision, one) ?? []);
  // A server with the old routes may have written them after the move.
  if (problems.some(({ code }) => code === "stale"))
    clauses.push(
      "those resources may be newer than the mix's copies: save them, and compare them once the mix opens",
    );
  const isLoss = problems.some(({ code }) => ["missing", "old", "restoring"].includes(code));
  if (isLoss && findProblems(decision, true).length === 0) {
    const command = `engenho restore ${shellWord(parts.face.address)} SNAPSHOT --replace`;
    clauses.push(`${command} replaces all parts with a snapshot`);
  }
  const actions = problems.flatMap((one) => preparationFor(one) ?? []);
  // A paused mover may still delete a resource whose copy has been lost or moved back.
  if (isLoss && decision.isShared && decision.layout?.unfinished === "move")
    actions.unshift("end every other command on this mix");
  const accepted = problems.flatMap((one) => argumentFor(one) ?? []);
  if (accepted.length > 0) actions.push(`run ${forgetCommand(parts, accepted)}, which`);
  if (actions.length > 0) clauses.push(`to go on anyway, ${actions.join(", then ")}`);
  return { clauses, losses: problems.flatMap((one) => lossOf(one, decision) ?? []) };
}

export function forgetCommand({ face }: Parts, args: readonly string[]): string {
  return `engenho forget ${[face.address, ...new Set(args)].map(shellWord).join(" ")}`;
}

export function describeSharing({ store, others }: Member): string {
  const theirs = others.flatMap(({ part, layout }) =>
    (layout?.parts ?? []).filter(({ id }) => id !== part).map(({ address }) => address),
  );
  const beside = theirs.length > 0 ? ` (with its part ${theirs.join(", ")})` : "";
  return `another cluster file also uses ${store.address}${beside}, so moves and restores are refused: correct this file's addresses, or give that file a copy of its own`;
}

/** Where the part was recorded. In a copied project, both have the same relative address. */
export function originalOf({ part, store }: Match): string {
  return store?.address === part.address ? redactAddress(part.keys.at(-1) ?? "") : part.address;
}

/** What `engenho forget` gives up for a problem. */
export function lossOf(problem: Problem, { sparesOriginals }: Decision): string | undefined {
  switch (problem.code) {
    case "missing":
      return `gives up the resources of ${problem.match.part.address}, so that a garbage collector deletes what only they owned`;
    case "old":
    case "copy": {
      const { match } = problem;
      if (hasGoneBack(match))
        return `gives up what ${match.part.address} has lost, even resources that were moved there, and brings back the deleted resources that it still has`;
      const scope = sparesOriginals ? " for this file's directories, without writing to it" : "";
      const original = match.original ? ` and makes ${originalOf(match)} an old copy${scope}` : "";
      return `gives up every change since the copy ${match.store?.address} was made${original}`;
    }
    case "foreign":
      return `makes ${originalOf(problem.match)} an old copy, and so stops every server that uses it`;
    case "taken":
    case "shared":
      return `takes ${problem.member.store.address} away from the other mix`;
    case "twin":
    case "former":
    case "unknown":
      return `adds all resources of ${problem.member.store.address} to the mix, even ones that it has deleted`;
    case "outdated":
      return "changes the routes back and stops the servers that have the current ones";
    case "restoring":
      return "accepts the parts as the restore has left them";
    case "stale":
    case "rerouted":
    case "misplaced":
    case "unmoved":
      break;
  }
  return undefined;
}

function describe(parts: Parts, decision: Decision, problem: Problem): string | undefined {
  switch (problem.code) {
    case "missing":
      return describeMissing(parts, problem.match);
    case "old":
      return describeOld(decision, problem.match);
    case "copy":
      return describeCopy(problem.match);
    case "foreign":
      return `${problem.match.store?.address} would replace the part ${originalOf(problem.match)}, which another cluster file may be using: for a rehearsal, give every part a new address; to replace the part, edit the file that made the mix's last change`;
    case "taken":
      return `${problem.member.store.address} is a part of another mix: use a store of its own for each mix`;
    case "twin": {
      const { store, membership } = problem.member;
      const part = decision.matches.find((one) => one.part.id === membership?.part)?.store;
      return `${store.address} and ${part?.address} are one store, or copies of one: name only ${part?.address}`;
    }
    case "former":
      return describeFormer(decision, problem.member);
    case "unknown":
      return `${problem.member.store.address} has resources of other routes and is not known as a part, so it may be another store: use an empty one`;
    case "stale":
      return `${problem.member.store.address} holds resources that the mix reads from another part: ${listOf(problem.refs)}`;
    case "shared":
      return describeSharing(problem.member);
    case "outdated":
      return "another cluster file has replaced these routes: use that file";
    case "rerouted":
      return decision.layout === undefined
        ? "the parts have been emptied or replaced: run engenho doctor on the cluster file"
        : "another command has changed the routes: start again with its cluster file";
    case "restoring":
      return "a restore has not finished, so the parts may not match: wait for it, or repeat it if it was interrupted";
    case "misplaced":
    case "unmoved":
      break;
  }
  return undefined;
}

function describeCopy(match: Match): string {
  const problem = `${match.store?.address} is a copy of the part ${originalOf(match)}`;
  if (match.original === "denied")
    return `${problem}, which cannot be compared without its login: use the original, or check with engenho diff that the copy is current`;
  const state = match.original === "locked" ? "is in use" : "has other content";
  return `${problem}, which ${state}: use the original, or stop its writers and copy it again`;
}

export function describeGoingBack(address: string): string {
  return `the part ${address} has gone back in time, as after a failover or a restore from a backup`;
}

/** Whether an old copy is at the part's own address, so that the file is not at fault. */
function hasGoneBack({ store, part, isCopy }: Match): boolean {
  return !isCopy && store?.address === part.address;
}

/**
 * An original learns of its replacement first, so the other parts may still name its address. Its
 * mark also travels with copies and snapshots, so it does not prove that the file is outdated.
 */
function isReplaced({ store, part }: Match): boolean {
  const membership = store?.memberships.find((one) => one.part === part.id);
  return stampOf(membership).endsWith(replacedMark);
}

/** A failover can undo a move in both stores, so that the resources are back in the retired one. */
function describeFormer({ matches }: Decision, { store }: Member): string {
  const lost = matches.filter(isLost).map(({ part }) => part.address);
  return lost.length > 0 && !store.isEmpty
    ? `${store.address} has left the mix, but may have the only copy of what is lost in ${lost.join(", ")}: keep it in the file for now`
    : `the mix has gone on without ${store.address}, so its resources may be out of date or another store's: save those that you need and remove it from the file, or use an empty store`;
}

/** If a whole mix has been copied, the mistake may be in the other stores' addresses. */
function describeOld({ matches }: Decision, match: Match): string {
  const { store, part, isCopy } = match;
  const effect = "so it may lack resources or have deleted ones";
  if (hasGoneBack(match))
    return isReplaced(match)
      ? `${part.address} is an old copy, with the data of a store that the mix has replaced, ${effect}: use the mix's newest cluster file, or, if this is that file, bring back the part's latest data`
      : `${describeGoingBack(part.address)}, ${effect}: bring back its latest data`;
  const problem = `${store?.address} is an old copy of the part ${isCopy ? originalOf(match) : part.address}`;
  const sound = matches.flatMap((one) => (one.fault ? [] : (one.store?.address ?? [])));
  return isCopy && sound.length > 0
    ? `${problem}, which is the one that belongs with ${sound.join(", ")}: correct whichever address is wrong`
    : `${problem}, ${effect}: use the current one`;
}

function describeMissing(parts: Parts, { part, store }: Match): string {
  if (store === undefined) {
    // Retiring a part empties it, and this file may belong to a copy of the mix.
    const retire = `if no other mix uses it, move its resources with retired: [${JSON.stringify(part.address)}]`;
    return `the part ${part.address} is no longer in the file: correct its address, use the cluster file that has it, or, ${retire}`;
  }
  const absence = parts.all.find(({ address }) => address === store.address)?.absence;
  const failure =
    absence !== undefined && absence.code !== "not_found" ? ` (${absence.reason})` : "";
  const elsewhere = hasKey(part.keys, store.key)
    ? ""
    : `, or use other stores if another cluster file has it at ${redactAddress(part.keys.at(-1) ?? "")}`;
  return `the part ${store.address} is missing, emptied or replaced${failure}: mount its disk or bring back its data${elsewhere}`;
}

/** What has to happen before `engenho forget` can go on. */
function preparationFor(problem: Problem): string | undefined {
  if (problem.code === "misplaced") return 'set misplaced: "move"';
  if (problem.code !== "stale") return undefined;
  return `save those resources and delete them in ${problem.member.store.address}`;
}

function listOf(refs: readonly ResourceRef[]): string {
  const more = refs.length > maxListed ? `, and ${refs.length - maxListed} more` : "";
  return `${refs.slice(0, maxListed).map(formatReference).join(", ")}${more}`;
}
