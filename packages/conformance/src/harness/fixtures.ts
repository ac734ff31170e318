/** Makes manifests that a backend with these claims holds: the subject's where it brings them, else the suite's own. */

import {
  type Capabilities,
  decodeEnvelope,
  encodeEnvelope,
  type KindDomain,
  type Resource,
  type ResourceFormat,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import {
  formatsOf,
  namedKinds,
  preconditionsOf,
  takesNamespaces,
  takesPlainNames,
} from "./kind-claims.ts";
import { suiteFormats, suiteManifest, suiteValue } from "./suite-manifest.ts";
import type { ManifestRequest, Subject, SubjectManifest } from "./subject.ts";

/** A body to apply, and where it must end up. */
export interface Manifest {
  readonly ref: ResourceRef;
  readonly format: ResourceFormat;
  readonly body: Uint8Array;
}

/** What a made manifest should say. */
interface Content {
  /** Makes the content differ. Default 0. */
  readonly value?: number | string;
  /** Another field, which is not there otherwise. */
  readonly extra?: string;
  /** Default: the first of yaml, json, native, hcl that the backend takes for the kind. */
  readonly format?: ResourceFormat;
}

/** Which manifest to make. */
export interface ManifestOptions extends Content {
  /** Default: the first kind that the format is taken for; `Job` in HCL, which has no other. */
  readonly kind?: string;
  readonly name: string;
  /** Default: `default`; null for a cluster-scoped resource. */
  readonly namespace?: string | null;
}

/** The least `maxBodyBytes` that every manifest of the suite has room in. */
export const leastBodyBytes = 1_024;

const encoder = new TextEncoder();

/** Manifests for one backend. */
export class Fixtures {
  /** Kinds to use: two different ones where the backend holds more than one. */
  readonly kind: string;
  readonly otherKind: string;
  readonly format: ResourceFormat;
  /** Every format in which there are manifests that the backend takes. */
  readonly formats: readonly ResourceFormat[];
  /** The conditions that writes of the first kind may have. */
  readonly preconditions: Capabilities["preconditions"];
  /** Whether the subject brings them: its system may refuse any other. */
  readonly isBrought: boolean;

  readonly #capabilities: Capabilities;
  readonly #own: SubjectManifest | undefined;
  /** What there are manifests in, whether or not the backend takes it; the preferred ones first. */
  readonly #written: readonly ResourceFormat[];

  constructor(capabilities: Capabilities, { manifest }: Pick<Subject, "manifest"> = {}) {
    this.#capabilities = capabilities;
    this.#own = manifest;
    this.isBrought = manifest !== undefined;
    this.#written =
      manifest === undefined ? suiteFormats : capabilities.formats.toSorted(byPreference);
    this.formats = this.#written.filter((format) => this.takes(format));
    this.format = this.formats[0] ?? "native";
    const kinds = this.#kindsOf(this.format);
    this.kind = kinds[0] ?? "ConfigMap";
    this.otherKind = kinds[1] ?? this.kind;
    this.preconditions = preconditionsOf(capabilities, this.kind);
  }

  /** A reference of the first kind in namespace `default`. */
  ref(name: string, namespace: string | null = "default", kind: string = this.kind): ResourceRef {
    return namespace === null ? { kind, name } : { kind, name, namespace };
  }

  manifest({ name, namespace, kind, ...content }: ManifestOptions): Manifest {
    const format = content.format ?? this.#formatFor(kind ?? this.kind);
    const ref = this.ref(name, namespace, kind ?? this.#kindFor(format));
    return this.manifestOf(ref, { ...content, format });
  }

  /** The same for a whole reference, also one that the backend must refuse. */
  manifestOf(ref: ResourceRef, { value = 0, extra, ...asked }: Content = {}): Manifest {
    const format = asked.format ?? this.#formatFor(ref.kind);
    const said = { value: String(value), ...(extra === undefined ? {} : { extra }) };
    const body =
      this.#own === undefined
        ? suiteManifest({ ...ref, ...said, format })
        : this.#brought(this.#own, ref, said, format);
    return { ref, format, body };
  }

  /** The value that a body of such a manifest has, in whatever format; undefined if it has none. */
  valueOf({ format, body }: Pick<Resource, "format" | "body">): string | undefined {
    if (this.#own === undefined) return suiteValue(body);
    try {
      if (format !== "native") return this.#own.read(format, body);
      const { ref, payload, format: inner = this.#payloadFormat(ref.kind) } = decodeEnvelope(body);
      return this.#own.read(inner, payload);
    } catch {
      return undefined;
    }
  }

  /** Whether the backend takes manifests in this format, of this kind or else of one that it has: HCL says `Job` only. */
  takes(format: ResourceFormat, kind?: string): boolean {
    const kinds = this.#kindsOf(format);
    return kind === undefined ? kinds.length > 0 : kinds.includes(kind);
  }

  /** A kind that is taken in each of these formats; undefined if neither of the two is. */
  kindIn(...formats: readonly ResourceFormat[]): string | undefined {
    const isTaken = (kind: string): boolean => formats.every((format) => this.takes(format, kind));
    return [this.kind, this.otherKind].find(isTaken);
  }

  /** What shows the most of a kind's resources: `native`, which tells the applied format too, where it is taken. */
  fullestFormat(kind: string): ResourceFormat {
    const isNative = formatsOf(this.#capabilities, kind).includes("native");
    return isNative ? "native" : this.#formatFor(kind);
  }

  /** Whether there are manifests of this kind that the backend takes. */
  canWrite(domain: KindDomain): boolean {
    return (
      takesPlainNames(domain) && this.#written.some((format) => this.canSay(domain.kind, format))
    );
  }

  /**
   * Whether the backend takes whatever the suite thinks of in each of these formats: any kind, name and content. Requirements
   * about odd ones go by this; those that a subject's own manifests can be made for do not.
   */
  takesAnything(...needed: readonly ResourceFormat[]): boolean {
    const { kinds, formats } = this.#capabilities;
    return (
      this.#own === undefined &&
      kinds === "any" &&
      needed.every((format) => formats.includes(format))
    );
  }

  #brought(
    own: SubjectManifest,
    ref: ResourceRef,
    said: Pick<ManifestRequest, "value" | "extra">,
    format: ResourceFormat,
  ): Uint8Array {
    const inner = format === "native" ? this.#payloadFormat(ref.kind) : format;
    // Requirements like blanks; systems need not.
    const value = said.value.replaceAll(/\W+/g, "_");
    const written = own.write({ ...ref, ...said, value, format: inner });
    const body = typeof written === "string" ? encoder.encode(written) : written;
    if (!(body instanceof Uint8Array))
      throw new TypeError(`it gave neither text nor bytes for a ${ref.kind} in ${inner}`);
    if (format !== "native") return body;
    const label = inner === "native" ? {} : { format: inner };
    return encodeEnvelope({ ref, ...label, payload: body });
  }

  /** What an envelope of the subject's has inside; `native` is a payload that no format has a name for. */
  #payloadFormat(kind: string): ResourceFormat {
    const isText = (format: ResourceFormat): boolean =>
      format !== "native" && this.canSay(kind, format);
    return this.#written.find(isText) ?? "native";
  }

  #formatFor(kind: string): ResourceFormat {
    const isTaken = (format: ResourceFormat): boolean => this.canSay(kind, format);
    if (isTaken(this.format)) return this.format;
    return this.#written.find(isTaken) ?? this.format;
  }

  #kindFor(format: ResourceFormat): string {
    const kinds = this.#kindsOf(format);
    return kinds.includes(this.kind)
      ? this.kind
      : (kinds[0] ?? (format === "hcl" ? "Job" : this.kind));
  }

  /** Kinds with namespaces that are taken in this format: two examples where any kind is. */
  #kindsOf(format: ResourceFormat): readonly string[] {
    const { kinds, formats } = this.#capabilities;
    if (!formats.includes(format)) return [];
    const names =
      kinds === "any"
        ? ["ConfigMap", "Job"]
        : namedKinds(kinds)
            .filter((domain) => takesNamespaces(domain) && takesPlainNames(domain))
            .map(({ kind }) => kind);
    return names.filter((kind) => this.canSay(kind, format));
  }

  canSay(kind: string, format: ResourceFormat): boolean {
    const isClaimed = formatsOf(this.#capabilities, kind).includes(format);
    // An adapter may add formats that only a subject's own manifests can be in.
    return isClaimed && this.#written.includes(format) && (format !== "hcl" || kind === "Job");
  }
}

const subjects = new WeakMap<StoreBackend, Subject>();

/** Remembers whose backend it is, for {@link fixturesOf}. */
export function rememberSubject(backend: StoreBackend, subject: Subject): void {
  subjects.set(backend, subject);
}

/** Manifests for a backend; those of its subject if the suite has opened it. */
export function fixturesOf(backend: StoreBackend): Fixtures {
  return new Fixtures(backend.capabilities, subjects.get(backend));
}

/** As the suite's own are ordered; a format that it does not know is a text too, and comes before `native`. */
function byPreference(one: ResourceFormat, other: ResourceFormat): number {
  const rank = (format: ResourceFormat): number => {
    const index = suiteFormats.indexOf(format);
    return index < 0 ? suiteFormats.indexOf("native") - 0.5 : index;
  };
  return rank(one) - rank(other);
}

/** A native body, for references and payloads that no manifest can have. */
export function nativeManifest(
  ref: ResourceRef,
  payload: Uint8Array = encoder.encode("payload"),
): Manifest {
  return { ref, format: "native", body: encodeEnvelope({ ref, payload }) };
}
