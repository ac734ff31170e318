/**
 * The entries of a kind that are no manifests, as when kube-apiserver has stored protobuf or
 * ciphertext.
 */

import { referenceKey, type ResourceRef, type WatchEvent } from "@engenho/sdk";

export class UnreadableEntries {
  readonly #refs = new Map<string, ResourceRef>();

  note(event: WatchEvent): void {
    if (event.type === "reset") this.#refs.clear();
    if (event.type === "reset" || event.type === "bookmark") return;
    const { ref, format } = event.resource;
    if (event.type !== "deleted" && format === "native") this.#refs.set(referenceKey(ref), ref);
    else if (this.#refs.size > 0) this.#refs.delete(referenceKey(ref));
  }

  /** Says what a read must leave out, if anything. */
  describe(
    plural: string,
    namespace: string | undefined,
    name: string | undefined,
  ): string | undefined {
    const count = [...this.#refs.values()].filter(
      (ref) =>
        (namespace === undefined || (ref.namespace ?? "default") === namespace) &&
        (name === undefined || ref.name === name),
    ).length;
    if (count === 0) return undefined;
    const subject = name === undefined ? `${count} of the stored ${plural}` : `${plural} "${name}"`;
    return `cannot show ${subject}: the stored form is not a manifest, but protobuf or encrypted data; read it through kube-apiserver`;
  }
}
