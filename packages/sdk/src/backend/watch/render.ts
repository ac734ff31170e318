/** Converts cache entries to resources in a requested format. */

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

/** Renders the entries of one store. Every body but that of `shared` is a copy. */
export class Renderer {
  readonly #adapters: AdapterRegistry;
  readonly #domain: Domain;
  readonly #translations = new Translations();
  /** The detected formats of unlabelled payloads. */
  readonly #detected = new WeakMap<Entry, ResourceFormat | "opaque">();
  readonly #labels = new WeakMap<Entry, ReadonlyMap<string, string>>();
  readonly #positions: PositionSource | undefined;

  constructor(adapters: AdapterRegistry, domain: Domain, positions?: PositionSource) {
    this.#positions = positions;
    this.#adapters = adapters;
    this.#domain = domain;
  }

  /**
   * Renders an entry in exactly this format: the envelope for `native`, the payload for its stored
   * format, and otherwise a translation.
   *
   * @throws BackendError `unsupported_format` if it cannot be translated.
   */
  strictly(entry: Entry, format: ResourceFormat): Resource {
    return resourceOf(this.#positioned(entry), this.#body(entry, format), format);
  }

  /** Renders an entry with the cache's own envelope, which the caller must not modify. */
  shared(entry: Entry): Resource {
    return resourceOf(this.#positioned(entry), entry.envelope, "native");
  }

  /** Renders an entry in this format if possible, and otherwise in its stored format. */
  leniently(entry: Entry, format: ResourceFormat): Resource {
    // Avoid throwing for each opaque item of a list: the error costs more than the item.
    if (format !== "native" && this.#ownFormat(entry) === undefined)
      return this.strictly(entry, "native");
    try {
      return this.strictly(entry, format);
    } catch (error) {
      if (!BackendError.is(error, "unsupported_format")) throw error;
      return this.strictly(entry, this.#ownFormat(entry) ?? "native");
    }
  }

  /** Returns an entry's labels, parsing its body only once. */
  labels(entry: Entry): ReadonlyMap<string, string> {
    return this.#labels.getOrInsertComputed(entry, () =>
      manifestLabels(payloadOf(entry), this.#adapters.find(this.#ownFormat(entry) ?? "native")),
    );
  }

  #positioned(entry: Entry): Entry {
    if (this.#positions !== undefined)
      entry.position ??= String(this.#positions.of(entry.revision));
    return entry;
  }

  #body(entry: Entry, format: ResourceFormat): Uint8Array {
    if (format === "native") return copyBytes(entry.envelope);
    const own = this.#ownFormat(entry);
    if (own === undefined) {
      throw new BackendError(
        "unsupported_format",
        "the payload has no known format: read it as native",
      );
    }
    if (own === format) return copyOfPayload(entry);
    return this.#translation(entry, own, format);
  }

  /**
   * A separate method, because a closure in `#body` would slow down calls that need no translation.
   */
  #translation(entry: Entry, own: ResourceFormat, format: ResourceFormat): Uint8Array {
    const translate = (): Uint8Array =>
      transcode(payloadOf(entry), own, format, this.#adapters, entry.ref);
    return copyBytes(this.#translations.get(entry, format, translate));
  }

  #ownFormat(entry: Entry): ResourceFormat | undefined {
    if (entry.format !== undefined) return entry.format === "native" ? undefined : entry.format;
    const format = this.#detected.getOrInsertComputed(entry, () => {
      const complete = (declared: ResourceRef): ResourceRef => this.#domain.reference(declared);
      return detectFormat(payloadOf(entry), entry.ref, this.#adapters, complete) ?? "opaque";
    });
    return format === "opaque" ? undefined : format;
  }
}

/** Avoids object spreads, because this runs for every event of every watch. */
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
