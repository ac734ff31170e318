/**
 * Atomic restore: write a new generation, switch the pointer to it, then delete the old
 * generations.
 */

import { BackendError, type Position, type StoredEntry } from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import { revisionIn, translated, withoutEffect } from "./responses.ts";
import { type EtcdClient, outcomeCheckShare } from "./etcd/etcd-client.ts";
import { type Compare, rangeCall, txnCall } from "./etcd/messages.ts";
import type { Layout } from "./layout.ts";
import {
  currentGeneration,
  type Generation,
  isCurrent,
  loadGeneration,
  newGenerationId,
} from "./load-generation.ts";
import type { Fences } from "./fences.ts";
import { removeKeys } from "./remove-keys.ts";
import { newOperationId } from "./stored-value.ts";
import {
  type GenerationPlan,
  writeGeneration,
  type WrittenGeneration,
} from "./write-generation.ts";

/** The maximum number of attempts of a restore that keeps losing to concurrent restores. */
const RESTORE_ATTEMPTS = 3;

/** The dependencies of {@link Restores}. */
export interface RestoresParts {
  readonly client: EtcdClient;
  readonly layout: Layout;
  readonly fences: Fences;
}

/** The restores of one handle. */
export class Restores {
  readonly #client: EtcdClient;
  readonly #layout: Layout;
  readonly #fences: Fences;
  /**
   * The generation that this handle has just written, kept so that the following load need not read
   * it back.
   */
  #prepared: WrittenGeneration | undefined;
  /** The generation that this handle made current, until the older ones are deleted. */
  #successor: Generation | undefined;
  /** Resolves when the older generations are deleted. */
  #clearing: Promise<void> = Promise.resolve();

  constructor({ client, layout, fences }: RestoresParts) {
    this.#client = client;
    this.#layout = layout;
    this.#fences = fences;
  }

  /**
   * Loads the store. A generation that this handle wrote comes from memory: no other client could
   * modify it before the pointer was switched, so it is exact at the pointer's revision.
   */
  async load(signal?: AbortSignal): ReturnType<typeof loadGeneration> {
    const prepared = this.#prepared;
    if (prepared?.entries !== undefined) {
      const { generation } = await currentGeneration(this.#client, this.#layout);
      if (this.#prepared === prepared) this.#prepared = undefined;
      if (generation.id === prepared.id)
        return { entries: prepared.entries, position: generation.revision, generation };
    }
    return loadGeneration(this.#client, this.#layout, signal);
  }

  /**
   * Replaces the store's content and returns the revision of the switch.
   *
   * @throws BackendError `conflict` if concurrent restores won every attempt.
   */
  async replaceAll(entries: readonly StoredEntry[]): Promise<Position> {
    // Clean up first, so that consecutive restores do not pile up obsolete generations.
    await this.clear();
    await this.#fences.settle();
    for (let attempt = 1; attempt <= RESTORE_ATTEMPTS; attempt++) {
      const current = currentGeneration(this.#client, this.#layout);
      const { generation } = await withoutEffect(current);
      const guard = isCurrent(this.#layout, generation);
      const id = newGenerationId(generation.revision);
      const plan = { client: this.#client, layout: this.#layout, id, guard };
      const position = await this.#replaceBy(plan, entries);
      if (position === undefined) continue;
      this.#successor = { id, revision: position };
      return position;
    }
    throw new BackendError(
      "conflict",
      "concurrent restores kept replacing this store; retry when they have finished",
      {
        outcome: "none",
        retryable: true,
      },
    );
  }

  /** Writes a generation and makes it current. Returns undefined if the guard fails. */
  async #replaceBy(
    plan: GenerationPlan,
    entries: readonly StoredEntry[],
  ): Promise<Position | undefined> {
    let position: Position | undefined;
    try {
      this.#prepared = await withoutEffect(writeGeneration(plan, entries));
      position = this.#prepared && (await this.#switchPointer(plan.id, plan.guard));
    } catch (error) {
      // This generation will never become current, and would use space until the next restore.
      if (BackendError.is(error) && error.outcome === "none") await this.#discard(plan);
      throw error;
    }
    if (position === undefined) await this.#discard(plan);
    return position;
  }

  /** Deletes a generation that will never become current. */
  async #discard({ id }: GenerationPlan): Promise<void> {
    this.#prepared = undefined;
    await removeKeys(this.#client, this.#layout.generation(id));
  }

  /** Switches the pointer to a generation. Returns undefined if the guard fails. */
  async #switchPointer(id: string, guard: Draft<Compare>): Promise<Position | undefined> {
    const { pointer: key, fences } = this.#layout;
    const put = { key, value: [new TextEncoder().encode(id)] };
    const operation = newOperationId();
    try {
      const compare = [guard, this.#fences.condition(operation)];
      // Existing fences can go: the writes that they stop require the old pointer.
      const request = { compare, success: [{ put }, { deleteRange: fences }] };
      const response = await translated(this.#client.callAtMostOnce(txnCall, request));
      return response.succeeded ? revisionIn(response) : undefined;
    } catch (error) {
      if (!BackendError.is(error) || error.outcome === "none") throw error;
      // `no_space` is a final response, and a full database would reject the fence too.
      const isOver = error.code === "no_space";
      const cannotCome = isOver || (await this.#fences.fence(operation, "everything"));
      const { kvs } = await this.#client
        .retryingCall(rangeCall, { key }, outcomeCheckShare / 2)
        .catch(() => ({ kvs: [] }));
      const [found] = kvs;
      if (found !== undefined && new TextDecoder().decode(found.value) === id)
        return found.modRevision;
      const isAsBefore =
        found !== undefined &&
        guard.value !== undefined &&
        Buffer.compare(found.value, guard.value) === 0;
      if (!cannotCome || !isAsBefore) throw error;
      const { code, reason, retryable, cause } = error;
      throw new BackendError(code, reason, { outcome: "none", retryable, cause });
    }
  }

  /**
   * Deletes the generations that this handle's last restore replaced. It stops if a newer restore
   * takes over.
   */
  clear(): Promise<void> {
    const successor = this.#successor;
    if (successor !== undefined) {
      const isLast = isCurrent(this.#layout, successor);
      const ranges = this.#layout.replacedBy(successor.id);
      const cleared = ranges.map((range) => removeKeys(this.#client, range, isLast));
      this.#clearing = Promise.all(cleared).then(() => undefined);
    }
    this.#successor = undefined;
    return this.#clearing;
  }
}
