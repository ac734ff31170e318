/** Reads a mix's stores, asks `decide`, and carries out its answer, until no process interferes. */

import { randomUUID } from "node:crypto";
import { Face } from "@engenho/faces";
import { findMisplaced, type Survey } from "@engenho/faces/internal";
import { BackendError } from "@engenho/sdk";
import type { OpenMode } from "../stores/open-options.ts";
import type { OpenPurpose } from "./purpose.ts";
import { refuseDivergedCopies } from "./diverged-copies.ts";
import type { Standing } from "./fence.ts";
import { checkMove, hasStalled } from "./moves.ts";
import { type Observation, observe } from "./observe.ts";
import { Originals } from "./originals.ts";
import { areUnchanged, type Part, readRecords, seenNow } from "./part.ts";
import type { Parts } from "./parts.ts";
import { describeProblems, refuse, refuseProblems } from "./refusals.ts";
import { compare } from "./rules/compare.ts";
import { decide, type Decision } from "./rules/decide.ts";
import type { Intent } from "./rules/facts.ts";
import { StepRunner } from "./run-steps.ts";
import { refuseOneStoreTwice } from "./spellings.ts";

export interface Request extends Pick<Intent, "action" | "forget"> {
  /** If set, the steps are not carried out. */
  readonly isCheck?: boolean;
  /** The caller's own checks, before anything is created or written. */
  readonly check?: (decision: Decision) => Promise<void> | void;
  /** Restores the parts, for the action `restore`. */
  readonly restore?: () => Promise<void>;
}

/** Each further attempt means that another process has written a record. */
const maxAttempts = 100;

export class Coordinator {
  readonly #parts: Parts;
  readonly #mode: OpenMode;
  readonly #purpose: OpenPurpose;
  #knownStamp: string | undefined;
  #idleStamp: string | undefined;
  #isOpen = false;
  #hasRecordedRoutes = false;
  #runner: StepRunner | undefined;

  constructor(parts: Parts, mode: OpenMode, purpose: OpenPurpose) {
    this.#parts = parts;
    this.#mode = mode;
    this.#purpose = purpose;
  }

  /** Whether the records have the file's routes, and no resource is still to be moved. */
  get hasRecordedRoutes(): boolean {
    return this.#hasRecordedRoutes;
  }

  get #mayMove(): boolean {
    return this.#mode === "create" || this.#purpose.isServing === true;
  }

  get #isReadOnly(): boolean {
    return this.#mode === "read" || this.#mode === "preview";
  }

  /**
   * Returns the decision that it has carried out. That is a refusal only for a `forget` of some
   * problems, and for a program that may repeat an unfinished restore.
   *
   * @throws BackendError `conflict` for any other refusal.
   */
  async run(request: Request): Promise<Decision> {
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      const decision = await this.#attempt(request);
      if (decision === undefined) continue;
      this.#isOpen = true;
      this.#knownStamp ??= decision.layout?.stamp ?? "";
      return decision;
    }
    return refuse("other commands keep changing this mix: try again when they have finished");
  }

  /** What an open handle may do, by the records as they were last read. */
  standing(): Standing {
    const { facts } = observe(this.#parts);
    const reading = decide(facts, this.#intent({ action: "read" }));
    const isMoving = this.#hasRecordedRoutes && reading.layout?.unfinished === "move";
    if (reading.answer === "wait" || (reading.answer === "open" && isMoving)) {
      if (this.#mayMove) return { state: "moving" };
      const reason =
        "a move has not finished: wait for it, or run engenho serve if it was interrupted";
      return { state: "paused", reason };
    }
    if (reading.answer === "refuse") {
      const reason = describeProblems(this.#parts, reading);
      return { state: awaitsRestore(reading) ? "paused" : "ended", reason };
    }
    if (this.#isReadOnly) return { state: "open" };
    const { answer, steps } = decide(facts, this.#intent({ action: "write" }));
    return { state: answer === "open" && steps.length === 0 ? "open" : "unrecorded" };
  }

  /** To be called for each part by the `restore` of a request. */
  restorePart(part: Part, write: () => Promise<void>): Promise<void> {
    return (this.#runner as StepRunner).restorePart(part, write);
  }

  /** Resolves to undefined if something has changed, so that the stores must be read again. */
  async #attempt(request: Request): Promise<Decision | undefined> {
    const parts = this.#parts;
    await readRecords(parts.all);
    // Another server may have created a part after this one looked for it.
    if (!this.#isOpen && (await parts.reopenAbsent())) return undefined;
    const seen = seenNow(parts.all);
    const survey = this.#hasRecordedRoutes ? undefined : await this.#survey();
    const intent = this.#intent(request, survey);
    const isReader = intent.action === "read" || this.#isReadOnly;
    if (!isReader) await refuseOneStoreTwice(parts.all);
    await using originals = new Originals(parts, isReader ? "read" : "existing");
    const observation = await this.#observe(survey, originals);
    const decision = decide(observation.facts, intent);

    if (decision.answer === "wait" && !request.isCheck) {
      if (await hasStalled(seen, this.#purpose.onProgress))
        this.#idleStamp = decision.layout?.stamp;
      return undefined;
    }
    const [checked] = await Promise.allSettled([this.#check(request, decision, survey)]);
    // What was read while another process changed the mix proves nothing.
    if (!(await areUnchanged(seen))) return undefined;
    if (checked.status === "rejected") throw checked.reason;
    // Only a real store can show its limits, so everything is checked again with the new parts.
    const isRefused = decision.answer === "refuse" && request.forget !== undefined;
    if (!isRefused && (await this.#createNewParts(decision))) return undefined;
    if (request.isCheck) return decision;
    if (!(await this.#runSteps(observation, decision, request, survey))) return undefined;
    const { layout, changesRoutes } = decision;
    this.#hasRecordedRoutes = !isReader || (!changesRoutes && layout?.unfinished === null);
    return decision;
  }

  #intent({ action, forget = [] }: Request, survey?: Survey): Intent {
    const mayMove = this.#mayMove;
    // A program is a reader until its first write, unless its file asks for a move.
    const movesNow = action === "read" && mayMove && (survey?.misplaced.length ?? 0) > 0;
    return {
      action: movesNow ? "write" : action,
      mayMove,
      forget,
      nonce: randomUUID(),
      knownStamp: this.#knownStamp,
      idleStamp: this.#idleStamp,
    };
  }

  #survey(): Promise<Survey> {
    const assembly = this.#parts.assemble();
    // The constructor refuses a store that lacks the protocol's kinds.
    void new Face(this.#parts.face.declaration, assembly.store);
    return findMisplaced(assembly);
  }

  async #observe(survey: Survey | undefined, originals: Originals): Promise<Observation> {
    const { facts, partOf } = observe(this.#parts, survey);
    for (const { part, store, isCopy } of compare(facts, "").matches)
      if (isCopy && store !== undefined) await originals.examine(part, partOf(store));
    return observe(this.#parts, survey, originals.found);
  }

  async #check(request: Request, decision: Decision, survey: Survey | undefined): Promise<void> {
    const isRefused = decision.answer === "refuse";
    if (isRefused && request.forget !== undefined) return request.check?.(decision);
    // A program needs a handle in order to repeat the restore.
    if (isRefused && request.action === "read" && !this.#isReadOnly && awaitsRestore(decision))
      return;
    const isOnlyMisplaced = decision.problems.every(
      ({ code }) => code === "misplaced" || code === "unmoved",
    );
    if (isRefused && !isOnlyMisplaced) refuseProblems(this.#parts, decision);
    await request.check?.(decision);
    const isRestore = request.action === "restore";
    if (survey) await checkMove(this.#parts, decision, survey, { ...this.#purpose, isRestore });
    // The command moves resources before it restores.
    const isReplaced = isRestore || this.#purpose.restore?.isReplacing === true;
    if (decision.steps.length > 0 && !isReplaced) await refuseDivergedCopies(this.#parts, decision);
  }

  /** Resolves to true if it has created any. */
  async #createNewParts({ layout }: Decision): Promise<boolean> {
    const parts = this.#parts;
    const absent = parts.routed.filter(({ absence }) => absence !== undefined);
    const absence = absent[0]?.absence;
    if (absence === undefined || this.#mode === "preview") return false;
    // Only the records can show that an absent part is new, and has not been lost.
    if (this.#mode !== "create" && layout === undefined) throw absence;
    if (this.#mode === "read") return false;
    await parts.create(absent);
    if (parts.all.some(({ isEmpty }) => !isEmpty))
      for (const { address } of absent) this.#purpose.report?.(`created the part ${address}`);
    return true;
  }

  async #runSteps(
    observation: Observation,
    { steps }: Decision,
    { restore }: Request,
    survey: Survey | undefined,
  ): Promise<boolean> {
    if (steps.length > 0 && this.#isReadOnly)
      throw new BackendError("permission_denied", "the store was opened read-only");
    const runner = new StepRunner(this.#parts, observation, this.#purpose, survey);
    this.#runner = runner;
    try {
      return await runner.run(steps, restore);
    } finally {
      this.#runner = undefined;
      this.#knownStamp = runner.stamp ?? this.#knownStamp;
      this.#idleStamp = runner.stamp ?? this.#idleStamp;
    }
  }
}

function awaitsRestore({ problems }: Decision): boolean {
  return problems.every(({ code }) => code === "restoring");
}
