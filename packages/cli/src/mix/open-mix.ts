/**
 * Turns open parts into a mix. The order is: check everything, create the new parts, write the
 * records, and only then move resources.
 */

import { Face } from "@engenho/faces";
import {
  type Assembly,
  checkMoves,
  findMisplaced,
  misplacedError,
  moveMisplaced,
  type Survey,
} from "@engenho/faces/internal";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { checkRoutes } from "../cluster-file/check-routes.ts";
import { at } from "../files/read-input.ts";
import type { OpenMode, OpenPurpose } from "../stores/open-options.ts";
import { Guard } from "./guard.ts";
import {
  checkIdentity,
  forgetCommand,
  identify,
  type Identity,
  refuse,
  restoreCommand,
} from "./identify.ts";
import {
  checkMoveIsSafe,
  refuseRunningMove,
  sharingProblem,
  sourcesOf,
  summaryOf,
} from "./moves.ts";
import type { Parts } from "./parts.ts";
import { decodeRecord } from "./record.ts";
import { warningsAtClose, warningsAtStart } from "./warnings.ts";
import { hasReplacedRoutes, recordLayout } from "./write-records.ts";

interface Checked {
  readonly assembly: Assembly;
  readonly survey: Survey;
}

export class MixOpener {
  readonly #parts: Parts;
  readonly #mode: OpenMode;
  readonly #purpose: OpenPurpose;
  #identity: Identity;
  #guard: Guard | undefined;

  constructor(parts: Parts, mode: OpenMode, purpose: OpenPurpose) {
    this.#parts = parts;
    this.#mode = mode;
    this.#purpose = purpose;
    this.#identity = identify(parts);
  }

  /** @throws BackendError with a line of the cluster file. The caller closes the parts. */
  async open(): Promise<StoreBackend> {
    const parts = this.#parts;
    const { place } = parts.face.store;
    let checked = await at(place, () => this.#check());
    // Only a real store can show its limits, so everything is checked again with the new parts.
    if (await this.#createNewParts()) checked = await at(place, () => this.#check());
    if (this.#mode === "create" || this.#mode === "existing")
      await at(place, () => this.#recordAndMove(checked));
    this.#report(warningsAtStart(parts, this.#identity, this.#purpose));
    await parts.closeRetired();
    return this.#guarded(checked.assembly);
  }

  get #isPartlyRestored(): boolean {
    return this.#identity.layout?.unfinished === "restore";
  }

  async #check(): Promise<Checked> {
    const parts = this.#parts;
    const { restore, isProgram } = this.#purpose;
    const isReplacing = restore?.isReplacing === true;
    this.#identity = identify(parts);
    checkIdentity(parts, this.#identity, isReplacing);
    if (hasReplacedRoutes(parts, this.#identity)) {
      refuse(
        "another cluster file has replaced these routes: use its routes, or to change them back, save this file again",
      );
    }
    // A program needs a handle in order to repeat the restore.
    const canRestore = isReplacing || (isProgram === true && this.#mode !== "read");
    if (this.#isPartlyRestored && !canRestore) refuse(this.#partlyRestored());

    const assembly = parts.assemble((write) => this.#restore(write));
    // The constructor refuses a store that lacks the protocol's kinds.
    const face = new Face(parts.face.declaration, assembly.store);
    const survey = await findMisplaced(assembly);
    if (restore !== undefined) {
      this.#refuseIfShared();
      if (restore.record !== undefined) this.#refuseOnePart(restore.record);
      const retired = assembly.retired.reduce((sum, part) => sum + part.resourceCount(), 0);
      restore.checkCount(face.resourceCount() + retired + face.diagnostics().counts.damaged);
      const changesAtOpen = survey.misplaced.length + this.#identity.lost.length > 0;
      if (changesAtOpen) await assembly.store.checkRestore(restore.snapshot);
    }
    await this.#checkMove(assembly, survey);
    return { assembly, survey };
  }

  /** The advice to move comes last, so that it is given only for a move that is safe. */
  async #checkMove(assembly: Assembly, survey: Survey): Promise<void> {
    const { face, plan } = this.#parts;
    const { misplaced } = survey;
    if (misplaced.length > 0) {
      for (const line of summaryOf(misplaced, "would move")) this.#purpose.onPreview?.(line);
      const kinds = [...new Set(misplaced.map(({ ref }) => ref.kind))];
      const [mistake] = await checkRoutes(
        face,
        assembly.store,
        this.#purpose.manifests ?? [],
        kinds,
      );
      if (mistake !== undefined) refuse(`resources would move, but a route is wrong: ${mistake}`);
    }
    checkMoveIsSafe(this.#parts, this.#identity, survey);
    await checkMoves(assembly, survey);
    const unasked = misplaced.filter(({ from }) => !assembly.retired.includes(from));
    if (unasked.length > 0 && plan.misplaced !== "move") {
      const advice = 'preview the move with engenho doctor, and set misplaced: "move" to run it';
      throw misplacedError(unasked, advice);
    }
    if (misplaced.length > 0 && this.#mode !== "create")
      throw misplacedError(misplaced, "this command moves nothing: run engenho serve first");
  }

  /** Resolves to true if it has created any. */
  async #createNewParts(): Promise<boolean> {
    const parts = this.#parts;
    const absent = parts.routed.filter(({ absence }) => absence !== undefined);
    const absence = absent[0]?.absence;
    if (absence === undefined || this.#mode === "preview") return false;
    // Only the records can show that an absent part is new, and has not been lost.
    const isKnownAsNew = this.#identity.layout !== undefined;
    if (this.#mode === "read" && isKnownAsNew) return false;
    if (this.#mode !== "create" && !isKnownAsNew) throw absence;
    await parts.create(absent);
    if (parts.all.some(({ isEmpty }) => !isEmpty))
      this.#report(absent.map(({ address }) => `created the part ${address}`));
    return true;
  }

  async #recordAndMove({ assembly, survey }: Checked): Promise<void> {
    const parts = this.#parts;
    const { lost } = this.#identity;
    // A lost part is dropped in the same write that marks the restore which is to refill it.
    const restore = this.#isPartlyRestored || lost.length > 0 ? "restore" : null;
    if (survey.misplaced.length > 0) {
      await refuseRunningMove(parts, this.#identity);
      const sources = sourcesOf(parts, survey);
      this.#identity = await recordLayout(parts, this.#identity, restore ?? "move", sources);
      // A server with the earlier routes could write until it saw the new records.
      const latest = sources.some(({ isShared }) => isShared)
        ? await findMisplaced(assembly)
        : survey;
      checkMoveIsSafe(parts, this.#identity, latest);
      const moved = await moveMisplaced(assembly, latest, this.#purpose.onProgress);
      this.#report(summaryOf(moved, "moved"));
    }
    this.#identity = await recordLayout(parts, this.#identity, restore);
    this.#report(lost.map(({ address }) => `the snapshot replaces the lost part ${address}`));
    const { mix } = this.#identity;
    for (const part of parts.retired)
      if (part.membershipIn(mix)) await part.setMemberships(part.membershipsBesides(mix));
  }

  /** Parts are restored one by one, so the records say that a restore is running until it ends. */
  async #restore(write: () => Promise<void>): Promise<void> {
    const parts = this.#parts;
    const mark = async (unfinished: "restore" | null): Promise<void> => {
      await parts.readRecords();
      this.#refuseIfShared();
      this.#identity = await recordLayout(parts, this.#identity, unfinished);
    };
    await parts.readRecords();
    const wasWhole = identify(parts).layout?.unfinished !== "restore";
    await mark("restore");
    try {
      await write();
    } catch (error) {
      // If the mark cannot be removed, it only asks for a restore that was wanted anyway.
      if (wasWhole && BackendError.from(error).outcome === "none") await mark(null).catch(() => {});
      throw error;
    }
    await mark(null).catch((cause: unknown) => {
      const { code, reason } = BackendError.from(cause);
      throw new BackendError(code, reason, { outcome: "unknown", cause });
    });
    if (this.#guard !== undefined) this.#guard.refusal = undefined;
  }

  #guarded({ store }: Assembly): StoreBackend {
    const parts = this.#parts;
    // A store that is no longer mixed gets back what a mix lacks, such as positions.
    const needsMark = this.#isPartlyRestored || this.#purpose.restore !== undefined;
    const isSingle = parts.plan.routes.length === 0 && !needsMark;
    const guard = new Guard(isSingle ? parts.of(parts.plan.otherwise).slot.view() : store, () =>
      this.#report(warningsAtClose(parts, this.#purpose)),
    );
    if (this.#isPartlyRestored && this.#purpose.restore === undefined)
      guard.refusal = this.#partlyRestored();
    if (this.#identity.layout !== undefined)
      for (const part of parts.routed) guard.follow(part, this.#identity);
    this.#guard = guard;
    return guard.store;
  }

  /** @param record The record in the snapshot, which shows that it is of a single part. */
  #refuseOnePart(record: Uint8Array): void {
    const source = decodeRecord(record, "the snapshot")?.find(
      ({ mix }) => mix === this.#identity.mix,
    );
    const all = source?.layout?.parts ?? [];
    const part = all.find(({ id }) => id === source?.part);
    if (part === undefined || all.length === 1) return;
    refuse(
      `the snapshot has only the part ${part.address}, and would empty the others: restore it to that part's own address`,
    );
  }

  #refuseIfShared(): void {
    const problem = sharingProblem(this.#parts, this.#identity);
    if (problem !== undefined) refuse(problem);
  }

  #partlyRestored(): string {
    const parts = this.#parts;
    return `a restore has not finished, so the parts may not match: repeat it with ${restoreCommand(parts)}, or accept them as they are with ${forgetCommand(parts, "--restore")}`;
  }

  #report(lines: readonly string[]): void {
    for (const line of lines) this.#purpose.report?.(line);
  }
}
