/** Carries out the steps of a decision, and stops if another process changes the records. */

import { findMisplaced, moveMisplaced, withCopies } from "@engenho/faces/internal";
import { BackendError, formatReference, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import type { OpenPurpose } from "../stores/open-options.ts";
import { refuseMoveToMemory, summaryOf } from "./moves.ts";
import type { Observation } from "./observe.ts";
import { differ } from "./originals.ts";
import { areUnchanged, type Part, type Seen } from "./part.ts";
import type { Parts } from "./parts.ts";
import { refuse } from "./refusals.ts";
import type { Store } from "./rules/facts.ts";
import { routeOf } from "./rules/layout.ts";
import type { MoveRoute, Step } from "./rules/plan.ts";

/** A store that gives one of these errors for its first record is remembered by its address. */
const rejections = new Set(["invalid_manifest", "invalid_reference", "permission_denied"]);

/** A record keeps the newest notes. There is one for each text of a cluster file. */
const maxNotes = 1_000;

export class StepRunner {
  /** The last stamp under which this process has recorded its file. */
  stamp: string | undefined;
  readonly #parts: Parts;
  readonly #observation: Observation;
  readonly #purpose: OpenPurpose;

  constructor(parts: Parts, observation: Observation, purpose: OpenPurpose) {
    this.#parts = parts;
    this.#observation = observation;
    this.#purpose = purpose;
  }

  /**
   * Resolves to false if the caller has to decide again.
   *
   * @param restore Restores all parts, each through {@link restorePart}.
   */
  async run(steps: readonly Step[], restore?: () => Promise<void>): Promise<boolean> {
    const { partOf } = this.#observation;
    for (const [index, step] of steps.entries()) {
      if (step.do === "write" && !(await this.#write(step))) return false;
      if (step.do === "compare" && (await differ(partOf(step.original), partOf(step.copy))))
        return false;
      if (step.do === "complete") await this.#complete(step.routes);
      if (step.do === "move") await this.#move(step.sources);
      if (step.do === "restore") {
        await this.#restore(restore, step.canCancel, steps.slice(index + 1));
        break;
      }
    }
    return true;
  }

  /** Restores one part, unless another process has taken over. */
  async restorePart(part: Part, write: () => Promise<void>): Promise<void> {
    const seen = new Map([...this.#seen].filter(([one]) => one === part));
    if (!(await areUnchanged(this.#seen))) throw takenOver("");
    const { record } = part;
    try {
      await write();
    } finally {
      // A late restore cannot be undone. This outdated record keeps the mix from serving it.
      if (record !== undefined && !(await areUnchanged(seen)))
        while (!(await part.edit(part.changes, () => record)));
    }
    if (!(await areUnchanged(this.#seen)))
      throw takenOver(`, and this one may have overwritten ${part.address} since`);
  }

  /** The parts whose records show that another process has taken over. */
  get #seen(): Seen {
    const { seen } = this.#observation;
    return new Map([...seen].filter(([part]) => this.#parts.fenced.includes(part)));
  }

  async #write({ store, memberships, note }: Extract<Step, { do: "write" }>): Promise<boolean> {
    const part = this.#observation.partOf(store);
    const layout = memberships?.at(-1)?.layout;
    try {
      const isWritten = await part.edit(this.#observation.seen.get(part) ?? 0, (record) => {
        const notes = [...new Set([...record.notes, ...(note ? [note] : [])])].slice(-maxNotes);
        return memberships ? { version: 2, mixes: memberships, notes } : { ...record, notes };
      });
      if (isWritten && layout && note) this.stamp = layout.stamp;
      return isWritten;
    } catch (error) {
      const isFirst = part.record === undefined && layout === null;
      if (!isFirst || !BackendError.is(error) || !rejections.has(error.code)) throw error;
      part.rejectsRecord = true;
      return false;
    }
  }

  async #complete(routes: readonly MoveRoute[]): Promise<void> {
    const assembly = this.#parts.assemble();
    const targetOf = (ref: ResourceRef): StoreBackend | undefined => {
      const store = routeOf(routes, ref)?.store;
      return store && this.#observation.partOf(store).store;
    };
    await moveMisplaced(async () => withCopies(await findMisplaced(assembly, targetOf)), {
      confirm: (written) => this.#confirmMove(written),
    });
  }

  async #move(sources: readonly Store[]): Promise<void> {
    const assembly = this.#parts.assemble();
    const stores = new Set(sources.map((store) => this.#observation.partOf(store).store));
    const moved = await moveMisplaced(
      async () => {
        const { misplaced } = await findMisplaced(assembly);
        const leaving = misplaced.filter(({ from }) => stores.has(from));
        refuseMoveToMemory(this.#parts, leaving);
        return leaving;
      },
      { onProgress: this.#purpose.onProgress, confirm: (written) => this.#confirmMove(written) },
    );
    for (const line of summaryOf(moved, "moved")) this.#purpose.report?.(line);
  }

  /** A late write is not undone, because that could delete a client's write of the same bytes. */
  async #confirmMove(written: ResourceRef | undefined): Promise<void> {
    const checks = [...this.#seen].map(([part, changes]) => part.isUnchanged(changes));
    if (!(await Promise.all(checks)).includes(false)) return;
    const problem = "another command has taken over this move";
    refuse(
      written === undefined
        ? `${problem}, and this one has written nothing late: start again`
        : `${problem}, and this one may have written ${formatReference(written)} late: delete it again if it had been deleted`,
    );
  }

  /** @param finish If another process changes the records during these steps, it also ends them. */
  async #restore(
    write: (() => Promise<void>) | undefined,
    canCancel: boolean,
    finish: readonly Step[],
  ): Promise<void> {
    try {
      await write?.();
    } catch (error) {
      // If the mark cannot be removed, it only asks for a restore that was wanted anyway.
      if (canCancel && BackendError.from(error).outcome === "none")
        await this.run(finish).catch(() => {});
      throw error;
    }
    await this.run(finish).catch((cause: unknown) => {
      const { code, reason } = BackendError.from(cause);
      throw new BackendError(code, reason, { outcome: "unknown", cause });
    });
  }
}

function takenOver(consequence: string): BackendError {
  const reason = `another command has taken over this restore${consequence}: run engenho doctor on the cluster file`;
  return new BackendError("conflict", reason, { outcome: "unknown" });
}
