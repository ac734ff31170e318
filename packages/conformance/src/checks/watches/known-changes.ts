/** An index of a history's changes, for matching events to writes. */

import type { Operation } from "../linearizability/operation.ts";
import { prefixLength } from "../prefix-length.ts";
import { type ShownResource, versionOf } from "./observed-watch.ts";

/** An apply that was acknowledged as `created` or `replaced`. */
export type Acknowledged = Operation & {
  readonly input: { readonly verb: "apply"; readonly body: string };
  readonly result: { readonly type: "created" | "replaced"; readonly revision: string };
};

/** Finds the write behind an event. */
export class KnownChanges {
  /** By version. */
  readonly #acknowledged = new Map<string, Acknowledged>();
  /** By resource and body: when writes of unknown outcome were called, the earliest first. */
  readonly #unknown = new Map<string, number[]>();
  /** By resource. */
  readonly #byResource = new Map<string, Acknowledged[]>();

  constructor(history: readonly Operation[]) {
    for (const each of history) {
      if (isAcknowledged(each)) {
        const { resource, result } = each;
        this.#acknowledged.set(versionOf({ resource, revision: result.revision }), each);
        this.#byResource.getOrInsert(resource, []).push(each);
      } else if (each.input.verb === "apply" && each.result.type === "unknown") {
        const key = keyOf(each.resource, each.input.body);
        this.#unknown.getOrInsert(key, []).push(each.call);
      }
    }
    for (const calls of this.#unknown.values()) calls.sort((a, b) => a - b);
  }

  /** Every acknowledged change, resource by resource. */
  get all(): ReadonlyMap<string, readonly Acknowledged[]> {
    return this.#byResource;
  }

  /** The acknowledged change that created this version. */
  of(version: Pick<ShownResource, "resource" | "revision">): Acknowledged | undefined {
    return this.#acknowledged.get(versionOf(version));
  }

  /**
   * The number of writes with an unknown outcome that could have written this body before time
   * `by`.
   */
  unknownOnes({ resource, body }: ShownResource, by: number): number {
    const calls = this.#unknown.get(keyOf(resource, body)) ?? [];
    return prefixLength(calls, (call) => call < by);
  }
}

function isAcknowledged(operation: Operation): operation is Acknowledged {
  const { input, result } = operation;
  return input.verb === "apply" && (result.type === "created" || result.type === "replaced");
}

function keyOf(resource: string, body: string): string {
  return JSON.stringify([resource, body]);
}
