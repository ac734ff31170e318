/**
 * The sequential specification of one resource, which histories are checked against.
 *
 * Revisions are opaque names for changes. An acknowledged change reports its revision. A change
 * with an unknown outcome has an open (`undefined`) revision until some result shows it. Each
 * revision belongs to one change, so a revision that was seen before can be neither bound to an
 * open one nor issued again.
 */

import type { Operation, OperationInput } from "./operation.ts";

/** The state of the resource. */
export type ResourceState =
  /** `anything` is an unknown state, used when parts of a history are omitted. */
  { readonly type: "anything" } | { readonly type: "absent" } | PresentState;

interface PresentState {
  readonly type: "present";
  readonly body: string;
  /** Undefined until a result shows it. */
  readonly revision: string | undefined;
  /** Revisions that conflicts have ruled out for an open revision, sorted. */
  readonly isNot: readonly string[];
}

/** What the rest of the history says about revisions. */
export interface KnownRevisions {
  /** Whether an operation that is already placed has shown this revision. */
  isUsed(revision: string): boolean;
  /** Whether an acknowledged change in this history created this revision. */
  isMinted(revision: string): boolean;
}

/** The state before anything was done. */
export const absent: ResourceState = { type: "absent" };
/** The state of which nothing is known. */
export const anything: ResourceState = { type: "anything" };

/**
 * The state after the operation; undefined if it is impossible in this state. Unknown outcomes
 * count as taking effect.
 */
export function step(
  state: ResourceState,
  { input, result }: Operation,
  known: KnownRevisions,
): ResourceState | undefined {
  switch (result.type) {
    case "created":
      if (input.verb !== "apply" || !isAbsent(state) || !allowsCreate(input)) return undefined;
      return minted(input.body, result.revision, known);
    case "replaced": {
      if (input.verb !== "apply" || result.revision === input.ifRevision) return undefined;
      if (state.type === "present" && state.body === input.body) return undefined;
      return isOver(state, input, known) ? minted(input.body, result.revision, known) : undefined;
    }
    case "unchanged":
      if (input.verb !== "apply" || (input.ifRevision ?? result.revision) !== result.revision)
        return undefined;
      return shown(state, input.body, result.revision, known);
    case "found":
      return input.verb === "get" ? shown(state, result.body, result.revision, known) : undefined;
    case "not_found":
      return input.verb !== "apply" && isAbsent(state) ? absent : undefined;
    case "deleted":
      return input.verb === "delete" && isOver(state, input, known) ? absent : undefined;
    case "conflict":
      return input.verb === "get" ? undefined : afterConflict(state, input, known);
    case "unknown":
      return input.verb === "get" ? undefined : afterUnknown(state, input, known);
    case "refused":
      break;
  }
  return state;
}

/** A string that is equal for equal states. */
export function stateKey(state: ResourceState): string {
  if (state.type !== "present") return state.type;
  return JSON.stringify([state.body, state.revision ?? null, state.isNot]);
}

type Write = Exclude<OperationInput, { readonly verb: "get" }>;

function isAbsent({ type }: ResourceState): boolean {
  return type !== "present";
}

function allowsCreate({ ifRevision }: Write): boolean {
  return ifRevision === undefined || ifRevision === "absent";
}

/** Whether the resource exists and satisfies the write's precondition. */
function isOver(state: ResourceState, { ifRevision }: Write, known: KnownRevisions): boolean {
  if (state.type === "absent" || ifRevision === "absent") return false;
  if (ifRevision === undefined) return true;
  const present = state.type === "present" ? state : open("");
  return bound(present, ifRevision, known) !== undefined;
}

/** A resource whose revision is still open. */
function open(body: string): PresentState {
  return { type: "present", body, revision: undefined, isNot: [] };
}

function minted(body: string, revision: string, known: KnownRevisions): ResourceState | undefined {
  return known.isUsed(revision) ? undefined : { type: "present", body, revision, isNot: [] };
}

/** The state, if it can have this body and revision. */
function shown(
  state: ResourceState,
  body: string,
  revision: string | undefined,
  known: KnownRevisions,
): ResourceState | undefined {
  if (state.type === "absent" || (state.type === "present" && state.body !== body))
    return undefined;
  const present = state.type === "present" ? state : open(body);
  return revision === undefined ? present : bound(present, revision, known);
}

/** The state, if it can have this revision. An open revision is bound to it. */
function bound(
  state: PresentState,
  revision: string,
  known: KnownRevisions,
): PresentState | undefined {
  if (state.revision !== undefined) return state.revision === revision ? state : undefined;
  const isAnothers = known.isUsed(revision) || known.isMinted(revision);
  if (isAnothers || state.isNot.includes(revision)) return undefined;
  return { ...state, revision, isNot: [] };
}

function afterConflict(
  state: ResourceState,
  { verb, ifRevision }: Write,
  known: KnownRevisions,
): ResourceState | undefined {
  if (ifRevision === undefined) return undefined;
  if (state.type === "anything") return state;
  // Deleting a missing resource is `not_found`, whatever the precondition.
  if (state.type === "absent")
    return verb === "apply" && ifRevision !== "absent" ? state : undefined;
  if (ifRevision === "absent") return state;
  if (state.revision !== undefined) return state.revision === ifRevision ? undefined : state;
  const isAnothers = known.isUsed(ifRevision) || known.isMinted(ifRevision);
  if (isAnothers || state.isNot.includes(ifRevision)) return state;
  return { ...state, isNot: [...state.isNot, ifRevision].sort() };
}

/**
 * The state after a write with an unknown outcome takes effect. Undefined if it would change
 * nothing.
 */
function afterUnknown(
  state: ResourceState,
  input: Write,
  known: KnownRevisions,
): ResourceState | undefined {
  const takesEffect =
    isOver(state, input, known) ||
    (input.verb === "apply" && isAbsent(state) && allowsCreate(input));
  if (!takesEffect) return undefined;
  if (input.verb === "delete") return absent;
  if (state.type === "present" && state.body === input.body) return undefined;
  return open(input.body);
}
