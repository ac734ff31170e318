/** What a backend takes, read from its capabilities: kinds, names, formats, sizes, preconditions. */

import {
  BackendError,
  type Capabilities,
  type KindDomain,
  type ResourceFormat,
  type ResourceRef,
} from "../contract/index.ts";
import {
  checkReference,
  checkReferenceField,
  checkReferenceFields,
  printable,
} from "../reference/index.ts";
import { checkText } from "./check-arguments.ts";
import { namespacedKinds } from "./namespaced-kinds.ts";

/** The entry of a list of kinds that is about every one without an entry of its own. */
const otherKinds = "*";

/**
 * The largest envelope that a payload may have: the payload as an array of integers, which takes up
 * to two bytes for each, and 64 KiB for the reference and keys that are kept.
 */
function maxEnvelopeBytes(payloadBytes: number): number {
  return 2 * payloadBytes + 64 * 1024;
}

/** Applies a backend's claims to what callers ask of it. Every refusal is a BackendError. */
export class Domain {
  readonly #capabilities: Capabilities;
  readonly #defaultNamespace: string | undefined;
  readonly #kinds: ReadonlyMap<string, KindDomain & { readonly pattern?: RegExp }> | undefined;

  /**
   * @param defaultNamespace Where any kind is taken: that of Kubernetes' namespaced kinds.
   * @throws TypeError for a kind's `names` that are no regular expression.
   */
  constructor(capabilities: Capabilities, defaultNamespace?: string) {
    this.#capabilities = capabilities;
    this.#defaultNamespace = defaultNamespace;
    if (defaultNamespace !== undefined) {
      checkText("defaultNamespace", defaultNamespace);
      checkReferenceField("namespace", defaultNamespace);
    }
    if (capabilities.kinds === "any") return;
    this.#kinds = new Map(
      capabilities.kinds.map((domain) => [
        domain.kind,
        domain.names === undefined
          ? domain
          : { ...domain, pattern: patternOf(domain.kind, domain.names) },
      ]),
    );
  }

  /** The largest payload of any kind. */
  get maxBodyBytes(): number {
    return this.#capabilities.maxBodyBytes;
  }

  /** Whether what is stored may lack its default namespace: it may be older than that. */
  get mayLackNamespace(): boolean {
    return this.#kinds === undefined || this.#kinds.has(otherKinds);
  }

  /** The full reference, checked and copied: with the kind's default namespace where it lacks one. */
  reference(ref: ResourceRef): ResourceRef {
    return this.#full(checkReference(ref));
  }

  /**
   * The same of one that was read here and has no other owner: it is not copied.
   *
   * @param known One that was checked: in a snapshot most have the kind and namespace of the one before.
   */
  ownReference(ref: ResourceRef, known: ResourceRef | undefined): ResourceRef {
    checkReferenceFields(ref, known);
    return this.#full(ref);
  }

  #full(checked: ResourceRef): ResourceRef {
    const domain = this.#kind(checked.kind);
    if (domain === undefined) return this.#inDefaultNamespace(checked);
    const placed = domain.kind === otherKinds ? this.#inDefaultNamespace(checked) : checked;
    const full = this.#scoped(placed, domain);
    if (domain.pattern?.test(full.name) === false) {
      refuse(
        "name",
        `"${printable(full.name)}" is not a name that ${printable(full.kind)} may have (${domain.names})`,
      );
    }
    return full;
  }

  /** The kind and namespace of a list or watch, checked. */
  scope(kind: string, namespace: string | undefined): void {
    checkReferenceField("kind", kind);
    if (namespace !== undefined) checkReferenceField("namespace", namespace);
    const domain = this.#kind(kind);
    if (domain?.scope === "cluster" && namespace !== undefined) {
      refuse("namespace", `${printable(kind)} is cluster-scoped: it has no namespace`);
    }
  }

  /** A format to read or write, for a kind if it is known already. */
  format(format: ResourceFormat, kind?: string): void {
    const formats =
      (kind === undefined ? undefined : this.#entry(kind)?.formats) ?? this.#capabilities.formats;
    if (formats.includes(format)) return;
    const subject = kind === undefined ? "this backend" : printable(kind);
    throw new BackendError(
      "unsupported_format",
      `${subject} is not read or written as "${printable(format)}", but as ${formats.join(", ")}`,
    );
  }

  /** The size of a body, in bytes. */
  size(bytes: number, kind?: string): void {
    const limit =
      (kind === undefined ? undefined : this.#entry(kind)?.maxBodyBytes) ??
      this.#capabilities.maxBodyBytes;
    if (bytes <= limit) return;
    throw new BackendError("too_large", `the body has ${bytes} bytes, the limit is ${limit}`);
  }

  /** The size of an envelope: what is not payload is bounded too, or it could hold anything. */
  envelope(bytes: number, payloadBytes: number): void {
    const limit = maxEnvelopeBytes(payloadBytes);
    if (bytes <= limit) return;
    throw new BackendError(
      "too_large",
      `the envelope has ${bytes} bytes around a payload of ${payloadBytes}, the limit is ${limit}`,
    );
  }

  /** A precondition, for a kind if it is known already. */
  precondition(write: "create" | "replace" | "delete", kind?: string): void {
    const own = kind === undefined ? undefined : this.#entry(kind)?.preconditions;
    if ((own ?? this.#capabilities.preconditions).includes(write)) return;
    const entries = kind === undefined ? [...(this.#kinds?.values() ?? [])] : [];
    if (entries.some(({ preconditions }) => preconditions?.includes(write))) return;
    throw new BackendError("unsupported", `a conditional ${write} is not supported`, {
      field: "ifRevision",
    });
  }

  #kind(kind: string): (KindDomain & { readonly pattern?: RegExp }) | undefined {
    if (this.#kinds === undefined) return undefined;
    const domain = this.#entry(kind);
    if (domain !== undefined) return domain;
    return refuse(
      "kind",
      `${printable(kind)} is not a kind of this backend, which holds ${[...this.#kinds.keys()].join(", ")}`,
    );
  }

  /** What a list of kinds says of one. */
  #entry(kind: string): (KindDomain & { readonly pattern?: RegExp }) | undefined {
    return this.#kinds?.get(kind) ?? this.#kinds?.get(otherKinds);
  }

  #inDefaultNamespace(ref: ResourceRef): ResourceRef {
    const namespace = this.#defaultNamespace;
    const isAsked = namespace !== undefined && ref.namespace === undefined;
    return isAsked && namespacedKinds.has(ref.kind) ? { ...ref, namespace } : ref;
  }

  #scoped(ref: ResourceRef, domain: KindDomain): ResourceRef {
    if (ref.namespace !== undefined) {
      if (domain.scope === "cluster")
        refuse("namespace", `${printable(ref.kind)} is cluster-scoped: it has no namespace`);
      return ref;
    }
    if (domain.scope === "cluster") return ref;
    if (domain.defaultNamespace !== undefined)
      return { ...ref, namespace: domain.defaultNamespace };
    if (domain.scope === "namespaced")
      refuse("namespace", `${printable(ref.kind)} is namespaced: it needs a namespace`);
    return ref;
  }
}

/** @throws TypeError if it is none. */
function patternOf(kind: string, names: string): RegExp {
  try {
    return new RegExp(`^(?:${names})$`, "u");
  } catch (cause) {
    const claim = `capabilities.kinds: the names of ${kind}, ${JSON.stringify(names)},`;
    throw new TypeError(`${claim} must be a regular expression`, { cause });
  }
}

function refuse(field: string, message: string): never {
  throw new BackendError("invalid_reference", message, { field });
}
