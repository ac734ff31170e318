/** All stores that a face names. */

import { assemble, type Assembly } from "@engenho/faces/internal";
import type { StoreLocation } from "@engenho/sdk";
import type { FacePlan, PartPlan, StorePlan } from "../cluster-file/read-cluster-file.ts";
import { at } from "../files/read-input.ts";
import { defaultNamespace, type OpenMode, type OpenOptions } from "../stores/open-options.ts";
import { Part } from "./part.ts";

/** The kinds that Kubernetes makes again, or can do without. */
export const expendableKinds: ReadonlySet<string> = new Set(["Event", "Lease"]);

/** Each store once. With two handles on one store, each resource would be listed twice. */
export function distinctParts({ routes, otherwise, retired }: StorePlan): readonly PartPlan[] {
  const plans = [...routes.map(({ store }) => store), otherwise, ...retired];
  return plans.filter((plan) => plans.find(({ value }) => value === plan.value) === plan);
}

export class Parts {
  readonly face: FacePlan;
  readonly plan: StorePlan;
  readonly #byLocation = new Map<StoreLocation, Part>();
  readonly #onProgress: OpenOptions["onProgress"];

  constructor(face: FacePlan, onProgress?: OpenOptions["onProgress"]) {
    this.face = face;
    this.plan = face.store.value;
    this.#onProgress = onProgress;
  }

  /** Includes the retired stores. */
  get all(): readonly Part[] {
    return [...this.#byLocation.values()];
  }

  get retired(): readonly Part[] {
    return this.all.filter(({ plan }) => this.plan.retired.includes(plan));
  }

  get routed(): readonly Part[] {
    return this.all.filter(({ plan }) => !this.plan.retired.includes(plan));
  }

  of({ value }: PartPlan): Part {
    return this.#byLocation.get(value) as Part;
  }

  /**
   * Whether the mix must notice the loss of this part. Several servers on a shared store may each
   * keep their own Events, and so none of them can expect the others' directories.
   */
  isEssential(part: Part): boolean {
    if (part.isVolatile) return false;
    if (part.isShared || !this.routed.some(({ isShared }) => isShared)) return true;
    if (part === this.of(this.plan.otherwise)) return true;
    return this.plan.routes.some(
      ({ store, kinds }) =>
        this.of(store) === part && !kinds?.every(({ value }) => expendableKinds.has(value)),
    );
  }

  async open(mode: Exclude<OpenMode, "preview">): Promise<void> {
    for (const plan of distinctParts(this.plan))
      this.#byLocation.set(plan.value, await Part.open(plan, mode, this.#onProgress));
    await this.readRecords();
  }

  async create(absent: readonly Part[]): Promise<void> {
    for (const { plan, store } of absent) {
      await store.close();
      this.#byLocation.set(plan.value, await Part.open(plan, "create", this.#onProgress));
    }
    await this.readRecords();
  }

  /** Reads until nothing changes, because another server may be writing the records. */
  async readRecords(): Promise<void> {
    for (let round = 0; round < 10; round++) {
      const reading = this.all.map(({ address, slot }) => at(address, () => slot.read()));
      if (!(await Promise.all(reading)).includes(true)) return;
    }
  }

  assemble(aroundRestore: (write: () => Promise<void>) => Promise<void>): Assembly {
    return assemble({
      name: this.face.declaration.name,
      routes: this.plan.routes.map(({ kinds, namespaces, store }) => ({
        ...(kinds && { kinds: kinds.map(({ value }) => value) }),
        ...(namespaces && { namespaces }),
        backend: this.of(store).store,
      })),
      otherwise: this.of(this.plan.otherwise).store,
      retired: this.retired.map(({ store }) => store),
      defaultNamespace,
      aroundRestore,
    });
  }

  async closeRetired(): Promise<void> {
    for (const { plan, store } of this.retired) {
      await store.close();
      this.#byLocation.delete(plan.value);
    }
  }

  /** Ignores errors, so that the caller can report the one that made it give up. */
  async close(): Promise<void> {
    await Promise.allSettled(this.all.map(({ store }) => store.close()));
  }
}
