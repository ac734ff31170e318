/**
 * Validates requests against a backend's capabilities: kinds, names, formats, sizes and
 * preconditions.
 */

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

/** The `kinds` entry that covers every kind without its own entry. */
const otherKinds = "*";

/**
 * The maximum envelope size for a payload: two bytes per payload byte, which an integer array can
 * need, plus 64 KiB for the reference and unknown keys.
 */
export function maxEnvelopeBytes(payloadBytes: number): number {
  return 2 * payloadBytes + 64 * 1024;
}

/**
 * Validates requests against a backend's capabilities. Each method throws a BackendError if its
 * argument is not allowed.
 */
export class Domain {
  readonly #capabilities: Capabilities;
  readonly #defaultNamespace: string | undefined;
  readonly #kinds: ReadonlyMap<string, KindDomain & { readonly pattern?: RegExp }> | undefined;

  /**
   * @param defaultNamespace The default for the built-in namespaced kinds that have no entry of
   *   their own.
   * @throws TypeError if a kind's `names` is not a valid regular expression.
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

  /** The backend's size limit for a manifest, in bytes. */
  get maxBodyBytes(): number {
    return this.#capabilities.maxBodyBytes;
  }

  /** Whether a stored resource may lack its default namespace, because it predates the default. */
  get mayLackNamespace(): boolean {
    return this.#kinds === undefined || this.#kinds.has(otherKinds);
  }

  /** Validates and copies a reference, and adds the kind's default namespace if it has none. */
  reference(ref: ResourceRef): ResourceRef {
    return this.#full(checkReference(ref));
  }

  /**
   * Like `reference`, but does not copy. Use it only on objects that no caller can modify.
   *
   * @param known An already validated reference, whose kind and namespace need not be checked
   *   again.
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
        `"${printable(full.name)}" is not a valid name for ${printable(full.kind)}: it must match ${domain.names}`,
      );
    }
    return full;
  }

  /** Validates the kind and namespace of a list or watch. */
  scope(kind: string, namespace: string | undefined): void {
    checkReferenceField("kind", kind);
    if (namespace !== undefined) checkReferenceField("namespace", namespace);
    const domain = this.#kind(kind);
    if (domain?.scope === "cluster" && namespace !== undefined) {
      refuse("namespace", `${printable(kind)} is cluster-scoped: remove the namespace`);
    }
  }

  /** Checks that a format is supported, by this kind if one is given. */
  format(format: ResourceFormat, kind?: string): void {
    const formats =
      (kind === undefined ? undefined : this.#entry(kind)?.formats) ?? this.#capabilities.formats;
    if (formats.includes(format)) return;
    const subject = kind === undefined ? "this backend" : printable(kind);
    throw new BackendError(
      "unsupported_format",
      `${subject} does not support the format "${printable(format)}": use one of ${formats.join(", ")}`,
    );
  }

  /** Checks the size of a body in bytes, against this kind's limit if one is given. */
  size(bytes: number, kind?: string): void {
    const limit =
      (kind === undefined ? undefined : this.#entry(kind)?.maxBodyBytes) ??
      this.#capabilities.maxBodyBytes;
    if (bytes <= limit) return;
    throw new BackendError("too_large", `the body has ${bytes} bytes, the limit is ${limit}`);
  }

  /**
   * Checks the size of an envelope. Without this limit, a small payload could carry any amount of
   * other data.
   */
  envelope(bytes: number, payloadBytes: number): void {
    const { maxEnvelopeBytes: declared = Infinity } = this.#capabilities;
    const limit = Math.min(maxEnvelopeBytes(payloadBytes), declared);
    if (bytes <= limit) return;
    throw new BackendError(
      "too_large",
      `the envelope has ${bytes} bytes around a payload of ${payloadBytes}, the limit is ${limit}`,
    );
  }

  /** Checks that a conditional write is supported, by this kind if one is given. */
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
      `this backend does not store the kind ${printable(kind)}: it stores ${[...this.#kinds.keys()].join(", ")}`,
    );
  }

  /** Returns the `kinds` entry that applies to a kind. */
  #entry(kind: string): (KindDomain & { readonly pattern?: RegExp }) | undefined {
    return this.#kinds?.get(kind) ?? this.#kinds?.get(otherKinds);
  }

  #inDefaultNamespace(ref: ResourceRef): ResourceRef {
    const namespace = this.#defaultNamespace;
    const needsDefault = namespace !== undefined && ref.namespace === undefined;
    return needsDefault && namespacedKinds.has(ref.kind) ? { ...ref, namespace } : ref;
  }

  #scoped(ref: ResourceRef, domain: KindDomain): ResourceRef {
    if (ref.namespace !== undefined) {
      if (domain.scope === "cluster")
        refuse("namespace", `${printable(ref.kind)} is cluster-scoped: remove the namespace`);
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

/** @throws TypeError if `names` is not a valid regular expression. */
function patternOf(kind: string, names: string): RegExp {
  try {
    return new RegExp(`^(?:${names})$`, "u");
  } catch (cause) {
    const subject = `capabilities.kinds: the names of ${kind}, ${JSON.stringify(names)},`;
    throw new TypeError(`${subject} must be a regular expression`, { cause });
  }
}

function refuse(field: string, message: string): never {
  throw new BackendError("invalid_reference", message, { field });
}
