/**
 * Compares a read result with the expected entry, as strictly as the backend's fidelity requires.
 */

import { inspect, isDeepStrictEqual } from "node:util";
import {
  k8sJson,
  k8sYaml,
  type Resource,
  type ResourceFormat,
  type StoreBackend,
} from "@engenho/sdk";
import { assertBytes, assertEqual, assertReference, fail, show, violate } from "../assertions.ts";
import { assertManifestKept } from "../kept-fields.ts";
import { fixturesOf } from "../fixtures/fixtures.ts";
import { keepsBytes } from "../fixtures/kind-capabilities.ts";
import type { Entry } from "./bodies.ts";
import { enforcing } from "../violations.ts";

const isText = (format: ResourceFormat | undefined): boolean =>
  format === "yaml" || format === "json";

/**
 * The format that a list returns an entry in. If it differs from the requested one, `get` must
 * reject.
 */
export function formatShown(
  { format, isUntranslatable }: Entry,
  requested: ResourceFormat,
): ResourceFormat {
  const isOwn = requested === "native" || requested === format;
  return isOwn || (isText(requested) && isText(format) && !isUntranslatable)
    ? requested
    : (format ?? "native");
}

/** Fails unless a read in this format shows the entry. */
export function assertShows(
  backend: StoreBackend,
  entry: Entry,
  requested: ResourceFormat,
  read: Resource,
  what: string,
): void {
  const { ref, payload, envelope } = entry;
  assertReference(read.ref, ref, what);
  const format = formatShown(entry, requested);
  assertEqual(read.format, format, `${what}: format`);
  if (!keepsBytes(backend.capabilities, ref.kind)) {
    const applied = { format, body: payload };
    if (format === entry.format)
      enforcing("CORE-019", () => assertManifestKept(backend, applied, read, `${what} (CORE-019)`));
    else
      enforcing("CORE-019", () =>
        assertEqual(fixturesOf(backend).valueOf(read), entry.value, `${what}: value (CORE-019)`),
      );
  } else if (format === "native")
    enforcing("CORE-064", () => assertBytes(read.body, envelope, `${what} (CORE-064)`));
  else if (format === entry.format)
    enforcing("CORE-061", () => assertSamePayload(entry, read.body, `${what} (CORE-061)`));
  else if (!isKnown(translations.get(entry), read.body)) {
    enforcing("CORE-062", () =>
      assertSameValue(
        parsed(format, read.body),
        parsed(entry.format, payload),
        `${what}, translated from ${entry.format} (CORE-062): `,
      ),
    );
    translations.set(entry, new Uint8Array(read.body));
  }
}

/**
 * Fails unless the bytes are equal. If they are a manifest with another value, names the field that
 * differs.
 */
function assertSamePayload({ format, payload }: Entry, body: Uint8Array, what: string): void {
  if (body instanceof Uint8Array && Buffer.compare(body, payload) === 0) return;
  const [found, wanted] = [parsed(format, body), parsed(format, payload)];
  if (found instanceof Map && wanted instanceof Map) assertSameValue(found, wanted, `${what}: `);
  assertBytes(body, payload, what);
}

/** Caches verified translations, because parsing is most of the cost of a comparison. */
const translations = new WeakMap<Entry, Uint8Array>();
const isKnown = (known: Uint8Array | undefined, body: Uint8Array): boolean =>
  known !== undefined && Buffer.compare(known, body) === 0;

const brief = { depth: 0, breakLength: Infinity, maxStringLength: 100 };

/** Fails unless the values are equal, and names the innermost difference. */
function assertSameValue(read: unknown, applied: unknown, path: string): void {
  if (isDeepStrictEqual(read, applied)) return;
  const [found, wanted] = [read, applied].map((value) =>
    Array.isArray(value) ? new Map(value.entries()) : value,
  );
  if (found instanceof Map && wanted instanceof Map) {
    for (const [key, value] of wanted) assertSameValue(found.get(key), value, `${path}.${key}`);
    for (const [key, value] of found)
      if (!wanted.has(key))
        violate(
          "CORE-042",
          `${path}.${key} is not in the applied manifest but was read back as ${inspect(value, brief)}`,
        );
  }
  fail(
    `${path} was applied as ${inspect(applied, brief)} but was read back as ${inspect(read, brief)}`,
  );
}

/** Like `assertShows`, but returns a boolean. */
export function showsEntry(...given: Parameters<typeof assertShows>): boolean {
  const [{ capabilities }, { ref, envelope }, requested, { body }] = given;
  if (requested === "native" && keepsBytes(capabilities, ref.kind)) return isKnown(envelope, body);
  try {
    assertShows(...given);
    return true;
  } catch {
    return false;
  }
}

function parsed(format: ResourceFormat | undefined, body: Uint8Array): unknown {
  try {
    return [k8sJson, k8sYaml].find((adapter) => adapter.format === format)?.parse?.(body);
  } catch {
    return `invalid ${format}: ${show(body)}`;
  }
}
