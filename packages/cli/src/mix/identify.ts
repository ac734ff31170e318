/** Compares the stores that a face names with the mix that their records describe. */

import { randomUUID } from "node:crypto";
import { BackendError } from "@engenho/sdk";
import { shellWord } from "../terminal/shell-word.ts";
import type { Part } from "./part.ts";
import type { Parts } from "./parts.ts";
import type { Layout, RecordedPart } from "./record.ts";

export interface Identity {
  readonly mix: string;
  /** Undefined for a new mix, and for one that an earlier release wrote. */
  readonly layout: Layout | undefined;
  /** The stores that are parts of the layout. */
  readonly found: ReadonlyMap<Part, RecordedPart>;
  /** The parts of the layout that are not among the stores. */
  readonly lost: readonly RecordedPart[];
}

export function identify(parts: Parts): Identity {
  const mixes = new Set(parts.all.flatMap(({ memberships }) => memberships.map(({ mix }) => mix)));
  const isOwn = ({ layout }: Identity): boolean => layout?.writer === parts.face.writer;
  const [best] = [...mixes]
    .map((mix) => compare(parts, mix))
    .filter((identity) => !isOfAnotherFile(parts, identity))
    .sort(
      (a, b) =>
        Number(isOwn(b)) - Number(isOwn(a)) ||
        b.found.size - a.found.size ||
        b.lost.length - a.lost.length,
    );
  return best ?? { mix: randomUUID(), layout: undefined, found: new Map(), lost: [] };
}

function compare({ all }: Parts, mix: string): Identity {
  const [layout] = all
    .flatMap((part) => part.membershipIn(mix)?.layout ?? [])
    .sort((a, b) => b.generation - a.generation);
  const found = new Map<Part, RecordedPart>();
  const lost: RecordedPart[] = [];
  for (const recorded of layout?.parts ?? []) {
    const isAtAddress = (part: Part): boolean =>
      part.absence === undefined &&
      (!recorded.hasRecord || part.hasDamagedRecord) &&
      hasAddressOf(part, recorded);
    const part =
      all.find((one) => one.membershipIn(mix)?.part === recorded.id) ?? all.find(isAtAddress);
    if (part === undefined || (layout && part.isOlderThan(mix, layout))) lost.push(recorded);
    else found.set(part, recorded);
  }
  return { mix, layout, found, lost };
}

function hasAddressOf(part: Part, { key, address }: RecordedPart): boolean {
  return part.key === key || part.address === address;
}

/**
 * Earlier releases let two cluster files share a part. The second file to be opened finds the first
 * one's record there, beside stores of its own that have no layout yet.
 */
function isOfAnotherFile(parts: Parts, { layout, found, lost }: Identity): boolean {
  if (lost.length === 0 || !layout?.isAdopted || layout.writer === parts.face.writer) return false;
  if (parts.routed.some(({ absence }) => absence !== undefined)) return false;
  const mayBeEmptied = (part: Part): boolean =>
    part.isEmpty && (part.isShared || lost.some((one) => hasAddressOf(part, one)));
  return parts.routed.some(
    (part) =>
      !found.has(part) &&
      parts.isEssential(part) &&
      part.memberships.every((one) => one.layout === null) &&
      !mayBeEmptied(part),
  );
}

/** Whether the mix has gone on without this part, so that it may hold objects deleted since. */
export function isOutdated(part: Part, { mix, found }: Identity): boolean {
  const membership = part.membershipIn(mix);
  return !found.has(part) && Boolean(membership?.part && membership.layout) && !part.isEmpty;
}

/**
 * @param isReplacing Whether a restore is about to replace the content of every part.
 * @throws BackendError `conflict` unless the stores are the recorded parts and new ones.
 */
export function checkIdentity(parts: Parts, identity: Identity, isReplacing: boolean): void {
  const { mix, layout, found, lost } = identity;
  const missing = lost.find((one) => !(isReplacing && canRebuild(parts, identity, one)));
  if (missing !== undefined) refuse(describeLoss(parts, identity, missing));
  for (const part of parts.all) {
    const id = part.membershipIn(mix)?.part;
    const twin = parts.all.find((one) => one !== part && id && one.membershipIn(mix)?.part === id);
    if (twin !== undefined) {
      refuse(
        `${part.address} and ${twin.address} are one store, or copies of one: name only one of them`,
      );
    }
    const forget = forgetCommand(parts, part.address);
    if (layout !== undefined && !found.has(part) && part.membershipsBesides(mix).length > 0) {
      refuse(
        `${part.address} is a part of another mix: use a store of its own for each mix, or if the other one no longer exists, run ${forget}`,
      );
    }
    if (!isReplacing && isOutdated(part, identity)) {
      refuse(
        `the mix has gone on without ${part.address}, so its resources are out of date: use another store, or accept them with ${forget}`,
      );
    }
  }
}

/** A restore through a second cluster file must not replace a part of the first. */
function canRebuild(parts: Parts, identity: Identity, lost: RecordedPart): boolean {
  if (identity.layout?.writer === parts.face.writer) return true;
  const hasMoved = isElsewhere(identity);
  return parts.all.some((part) => (hasMoved ? hasAddressOf(part, lost) : part.key === lost.key));
}

/** Whether every part that was found has been renamed or copied. */
function isElsewhere({ found }: Identity): boolean {
  return [...found].every(([part, recorded]) => part.key !== recorded.key);
}

/** The store that the file names in place of a lost part. */
export function substituteOf(
  { all }: Parts,
  { mix, found }: Identity,
  lost: RecordedPart,
): Part | undefined {
  const others = all.filter((part) => !found.has(part));
  return (
    others.find((part) => part.membershipIn(mix)?.part === lost.id) ??
    others.find((part) => hasAddressOf(part, lost))
  );
}

function describeLoss(parts: Parts, identity: Identity, lost: RecordedPart): string {
  const substitute = substituteOf(parts, identity, lost);
  const forget = forgetCommand(parts, lost.address);
  if (substitute?.membershipIn(identity.mix)?.layout)
    return `${substitute.address} is an old copy of the part ${lost.address}, so it may lack resources or have deleted ones: use the current one, or accept this copy with ${forget}`;
  const failure = substitute?.absence?.code === "internal" ? ` (${substitute.absence.reason})` : "";
  const problem =
    substitute === undefined
      ? `the part ${lost.address} is no longer in the file: correct its address`
      : `the part ${substitute.address} is missing, emptied or replaced${failure}: mount its disk or bring back its data`;
  if (canRebuild(parts, identity, lost)) {
    const retire = `, or move its resources with retired: [${JSON.stringify(lost.address)}]`;
    return `${problem}${substitute ? "" : retire}; if it is lost, replace all parts with ${restoreCommand(parts)}, or go on without its resources with ${forget}`;
  }
  // Retiring the part from here could empty a mix that is in use.
  const others = [...identity.found.keys()].map(({ address }) => address).join(", ") || "this";
  return isElsewhere(identity)
    ? `${problem}; if ${others} is a copy that you want to use without it, run ${forget}`
    : `${problem}; if another cluster file uses ${others}, use its routes or other stores; if the part is lost, run ${forget}, after which a restore can refill it`;
}

export function restoreCommand({ face }: Parts): string {
  return `engenho restore ${shellWord(face.address)} SNAPSHOT --replace`;
}

export function forgetCommand({ face }: Parts, argument: string): string {
  return `engenho forget ${shellWord(face.address)} ${shellWord(argument)}`;
}

export function refuse(reason: string): never {
  throw new BackendError("conflict", reason, { verb: "open" });
}
