/** All stores that a face names. */

import { assemble, type Assembly } from "@engenho/faces/internal";
import type { StoreBackend, StoreLocation } from "@engenho/sdk";
import type { FacePlan, PartPlan, StorePlan } from "../cluster-file/read-cluster-file.ts";
import { defaultNamespace, type OpenMode, type OpenOptions } from "../stores/open-options.ts";
import { createAsOwner } from "./part-owner.ts";
import { Part } from "./part.ts";
import { mayBeLost, type Selector } from "./rules/layout.ts";

interface AssemblyOptions {
  /** Called once for each part. */
  readonly storeOf?: (part: Part) => StoreBackend;
  readonly aroundRestore?: (write: () => Promise<void>) => Promise<void>;
}

/** Each store once. With two handles on one store, each resource would be listed twice. */
export function distinctParts({ routes, otherwise, retired }: StorePlan): readonly PartPlan[] {
  const plans = [...routes.map(({ store }) => store), otherwise, ...retired];
  return plans.filter((plan) => plans.find(({ value }) => value === plan.value) === plan);
}

/** Sorted, because the order within a route means nothing. */
export function selectorOf({ kinds, namespaces }: StorePlan["routes"][number]): Selector {
  return {
    ...(kinds && { kinds: kinds.map(({ value }) => value).sort() }),
    ...(namespaces && { namespaces: namespaces.toSorted() }),
  };
}

export class Parts {
  readonly face: FacePlan;
  readonly plan: StorePlan;
  readonly #byLocation = new Map<StoreLocation, Part>();
  readonly #onProgress: OpenOptions["onProgress"];
  #mode: Exclude<OpenMode, "preview"> = "read";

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

  /** The stores whose records must stay unchanged. The loss of an optional store is accepted. */
  get fenced(): readonly Part[] {
    const { routes, otherwise } = this.plan;
    const isOptional = (part: Part): boolean => {
      const own = routes.filter(({ store }) => this.of(store) === part).map(selectorOf);
      return part !== this.of(otherwise) && own.length > 0 && mayBeLost(own, part.isShared);
    };
    return this.all.filter((part) => part.needsFence && !isOptional(part));
  }

  async open(mode: Exclude<OpenMode, "preview">): Promise<void> {
    this.#mode = mode;
    for (const plan of distinctParts(this.plan)) await this.#openPart(plan, mode);
  }

  async create(absent: readonly Part[]): Promise<void> {
    for (const part of absent) {
      await createAsOwner(part, this.all);
      await this.#reopen(part, "create");
    }
  }

  /** Resolves to true if another process has created a store since it was found absent. */
  async reopenAbsent(): Promise<boolean> {
    if (!this.all.some(({ isShared }) => isShared)) return false;
    const absent = this.all.filter(({ absence }) => absence !== undefined);
    for (const part of absent) await this.#reopen(part, this.#mode);
    return absent.some(({ plan }) => this.of(plan).absence === undefined);
  }

  async #reopen({ plan, store }: Part, mode: Exclude<OpenMode, "preview">): Promise<void> {
    await store.close();
    await this.#openPart(plan, mode);
  }

  async #openPart(plan: PartPlan, mode: Exclude<OpenMode, "preview">): Promise<void> {
    const isRetired = this.plan.retired.includes(plan);
    this.#byLocation.set(plan.value, await Part.open(plan, mode, this.#onProgress, isRetired));
  }

  assemble({ storeOf = ({ store }) => store, ...options }: AssemblyOptions = {}): Assembly {
    const stores = new Map(this.all.map((part) => [part.plan.value, storeOf(part)]));
    const backendOf = ({ value }: PartPlan): StoreBackend => stores.get(value) as StoreBackend;
    return assemble({
      name: this.face.declaration.name,
      routes: this.plan.routes.map((route) => ({
        ...selectorOf(route),
        backend: backendOf(route.store),
      })),
      otherwise: backendOf(this.plan.otherwise),
      retired: this.retired.map(({ plan }) => backendOf(plan)),
      defaultNamespace,
      ...options,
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
