/** One open store of a cluster file's face, with its record. */

import { RecordSlot } from "@engenho/faces/internal";
import { BackendError, redactAddress, type StoreBackend } from "@engenho/sdk";
import type { PartPlan } from "../cluster-file/read-cluster-file.ts";
import { at } from "../files/read-input.ts";
import {
  emptyStandIn,
  openLocation,
  type OpenMode,
  type OpenOptions,
} from "../stores/open-options.ts";
import { decodeRecord, encodeRecord, type Layout, type Membership } from "./record.ts";

export class Part {
  readonly plan: PartPlan;
  readonly slot: RecordSlot;
  /** The store under the name of its address, and without its record. */
  readonly store: StoreBackend;
  /** Set if the store does not exist. An empty one in memory then stands in for it. */
  readonly absence: BackendError | undefined;

  constructor(plan: PartPlan, backend: StoreBackend, absence?: BackendError) {
    this.plan = plan;
    this.slot = new RecordSlot(backend);
    this.store = this.slot.view(plan.address);
    this.absence = absence;
  }

  /** @throws BackendError with the line of the store, unless the store only does not exist. */
  static async open(
    plan: PartPlan,
    mode: Exclude<OpenMode, "preview">,
    onProgress: OpenOptions["onProgress"],
  ): Promise<Part> {
    try {
      return new Part(plan, await at(plan.place, () => openLocation(plan.value, mode, onProgress)));
    } catch (error) {
      if (mode === "create" || !BackendError.is(error)) throw error;
      // A plugin may pass on its library's error for a missing file or table.
      const mayBeAbsent = mode === "existing" && error.code === "internal";
      if (error.code !== "not_found" && !mayBeAbsent) throw error;
      return new Part(plan, await emptyStandIn(), error);
    }
  }

  get address(): string {
    return this.plan.address;
  }

  get key(): string {
    return redactAddress(this.plan.value.key);
  }

  /** Whether a restart may empty it. */
  get isVolatile(): boolean {
    return this.absence === undefined && this.store.capabilities.durability === "none";
  }

  get isShared(): boolean {
    return this.store.capabilities.sharing === "shared";
  }

  get isEmpty(): boolean {
    return this.store.resourceCount() === 0;
  }

  get hasDamagedRecord(): boolean {
    const { body, isDamaged } = this.slot;
    return body === undefined ? isDamaged : decodeRecord(body, this.address) === undefined;
  }

  /** There are several only if two cluster files shared the part before it had a record. */
  get memberships(): readonly Membership[] {
    const { body } = this.slot;
    return (body && decodeRecord(body, this.address)) ?? [];
  }

  membershipIn(mix: string): Membership | undefined {
    return this.memberships.find((one) => one.mix === mix);
  }

  /** Whether the mix has changed without this store, which is therefore an old copy of its part. */
  isOlderThan(mix: string, { oldest }: Layout): boolean {
    return (this.membershipIn(mix)?.layout?.generation ?? Infinity) < oldest;
  }

  /** A membership without a layout is left over from an interrupted start, and does not count. */
  membershipsBesides(mix: string): readonly Membership[] {
    return this.memberships.filter((one) => one.mix !== mix && one.layout !== null);
  }

  /** @throws BackendError `conflict` if another process has changed the record. */
  async setMemberships(memberships: readonly Membership[]): Promise<void> {
    await at(this.address, () =>
      memberships.length === 0 ? this.slot.remove() : this.slot.write(encodeRecord(memberships)),
    );
  }
}
