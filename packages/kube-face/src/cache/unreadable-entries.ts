/**
 * The entries of a kind that are no manifests, as when kube-apiserver has stored protobuf or
 * ciphertext.
 */

import {
  decodeEnvelope,
  referenceKey,
  type ResourceRef,
  type Revision,
  type WatchEvent,
} from "@engenho/sdk";

export interface UnreadableEntry {
  readonly ref: ResourceRef;
  readonly revision: Revision;
  /** A store keeps Nomad's jobs under the same kind as those of Kubernetes. */
  readonly isNomadJob: boolean;
}

/** How kube-apiserver's protobuf and ciphertext start. */
const kubernetesPrefix = "k8s";
const ciphertextPrefix = "k8s:enc:";

export class UnreadableEntries {
  readonly #entries = new Map<string, UnreadableEntry>();
  readonly #encrypted = new Set<string>();

  get hasCiphertext(): boolean {
    return this.#encrypted.size > 0;
  }

  note(event: WatchEvent): void {
    if (event.type === "bookmark") return;
    if (event.type === "reset") {
      this.#entries.clear();
      this.#encrypted.clear();
      return;
    }
    const { ref, revision, format, body } = event.resource;
    if (format !== "native" && this.#entries.size === 0) return;
    const key = referenceKey(ref);
    this.#entries.delete(key);
    this.#encrypted.delete(key);
    if (event.type === "deleted" || format !== "native") return;
    const start = String.fromCharCode(
      ...decodeEnvelope(body).payload.subarray(0, ciphertextPrefix.length),
    );
    const isNomadJob = ref.kind === "Job" && !start.startsWith(kubernetesPrefix);
    this.#entries.set(key, { ref, revision, isNomadJob });
    if (start === ciphertextPrefix) this.#encrypted.add(key);
  }

  /** The entries that are Kubernetes objects. An undefined namespace or name matches all. */
  objects(namespace: string | undefined, name?: string): readonly UnreadableEntry[] {
    return this.#matching(namespace, name).filter(({ isNomadJob }) => !isNomadJob);
  }

  /** Says what a read must leave out, if anything. */
  describe(
    plural: string,
    namespace: string | undefined,
    name: string | undefined,
  ): string | undefined {
    const count = this.#matching(namespace, name).length;
    if (count === 0) return undefined;
    const subject = name === undefined ? `${count} of the stored ${plural}` : `${plural} "${name}"`;
    return `cannot show ${subject}: the stored form is not a manifest, but protobuf or encrypted data; read it through kube-apiserver`;
  }

  #matching(namespace: string | undefined, name: string | undefined): readonly UnreadableEntry[] {
    return [...this.#entries.values()].filter(
      ({ ref }) =>
        (namespace === undefined || (ref.namespace ?? "default") === namespace) &&
        (name === undefined || ref.name === name),
    );
  }
}
