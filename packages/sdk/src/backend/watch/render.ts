/** Turns an entry into what a reader asked for. */

import {
  BackendError,
  type Resource,
  type ResourceFormat,
  type ResourceRef,
} from "../../contract/index.ts";
import { type AdapterRegistry, detectFormat, transcode } from "../../adapters/index.ts";
import { manifestLabels } from "../../adapters/manifest-labels.ts";
import type { PositionSource } from "../positions.ts";
import { copyBytes } from "../cache/bytes.ts";
import { copyOfPayload, type Entry, payloadOf } from "../cache/entry.ts";
import type { Domain } from "../domain.ts";
import { Translations } from "./translations.ts";

/** Renders the entries of one store; every body is the reader's own. */
export class Renderer {
  readonly #adapters: AdapterRegistry;
  readonly #domain: Domain;
  readonly #translations = new Translations();
  /** What unlabelled payloads were found to be written in; undefined for opaque ones. */
  readonly #detected = new WeakMap<Entry, ResourceFormat | "opaque">();
  readonly #labels = new WeakMap<Entry, ReadonlyMap<string, string>>();
  readonly #positions: PositionSource | undefined;

  constructor(adapters: AdapterRegistry, domain: Domain, positions?: PositionSource) {
    this.#positions = positions;
    this.#adapters = adapters;
    this.#domain = domain;
  }

  /**
   * The entry in exactly this format: `native` is the envelope, its own format the payload, any other a
   * translation.
   *
   * @throws BackendError `unsupported_format` if it has no rendering in this format.
   */
  strictly(entry: Entry, format: ResourceFormat): Resource {
    if (this.#positions !== undefined)
      entry.position ??= String(this.#positions.of(entry.revision));
    return resourceOf(entry, this.#body(entry, format), format);
  }

  /** The entry in this format, or if it has no rendering in it, in the one it is in. */
  leniently(entry: Entry, format: ResourceFormat): Resource {
    // An error for each opaque item of a list would cost more than the item.
    if (format !== "native" && this.#ownFormat(entry) === undefined)
      return this.strictly(entry, "native");
    try {
      return this.strictly(entry, format);
    } catch (error) {
      if (!BackendError.is(error, "unsupported_format")) throw error;
      return this.strictly(entry, this.#ownFormat(entry) ?? "native");
    }
  }

  /** The entry's labels; its body is parsed for them once. */
  labels(entry: Entry): ReadonlyMap<string, string> {
    let labels = this.#labels.get(entry);
    if (labels === undefined) {
      labels = manifestLabels(
        payloadOf(entry),
        this.#adapters.find(this.#ownFormat(entry) ?? "native"),
      );
      this.#labels.set(entry, labels);
    }
    return labels;
  }

  #body(entry: Entry, format: ResourceFormat): Uint8Array {
    if (format === "native") return copyBytes(entry.envelope);
    const own = this.#ownFormat(entry);
    if (own === undefined) {
      throw new BackendError(
        "unsupported_format",
        "its payload is opaque: it can be read as native only",
      );
    }
    if (own === format) return copyOfPayload(entry);
    return this.#translation(entry, own, format);
  }

  /** Apart from the rest, since a closure costs whoever calls the function that it stands in. */
  #translation(entry: Entry, own: ResourceFormat, format: ResourceFormat): Uint8Array {
    const translate = (): Uint8Array =>
      transcode(payloadOf(entry), own, format, this.#adapters, entry.ref);
    return copyBytes(this.#translations.get(entry, format, translate));
  }

  #ownFormat(entry: Entry): ResourceFormat | undefined {
    if (entry.format !== undefined) return entry.format === "native" ? undefined : entry.format;
    let format = this.#detected.get(entry);
    if (format === undefined) {
      const complete = (declared: ResourceRef): ResourceRef => this.#domain.reference(declared);
      format = detectFormat(payloadOf(entry), entry.ref, this.#adapters, complete) ?? "opaque";
      this.#detected.set(entry, format);
    }
    return format === "opaque" ? undefined : format;
  }
}

/** Field by field rather than by spreads, since every event of every watch is one. */
function resourceOf(
  { ref, revision, position }: Entry,
  body: Uint8Array,
  format: ResourceFormat,
): Resource {
  const { kind, name, namespace } = ref;
  const own = namespace === undefined ? { kind, name } : { kind, name, namespace };
  if (position === undefined) return { ref: own, body, format, revision };
  return { ref: own, body, format, revision, position };
}
