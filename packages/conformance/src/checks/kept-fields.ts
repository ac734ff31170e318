/** Checks that a read returns what was applied, as strictly as the backend's fidelity requires. */

import {
  type Capabilities,
  DecimalNumber,
  k8sJson,
  k8sYaml,
  type ManifestValue,
  type Resource,
  type StoreBackend,
} from "@engenho/sdk";
import { assertBytes, assertEqual, fail } from "./assertions.ts";
import { fixturesOf } from "./fixtures/fixtures.ts";
import { keepsBytes } from "./fixtures/kind-capabilities.ts";
import type { Sample } from "../subject/subject.ts";

/**
 * Fails unless the bytes are those applied or, with `semantic` fidelity, every applied field has
 * its value.
 */
export function assertKept(
  capabilities: Capabilities,
  applied: Pick<Sample, "format" | "body">,
  read: Resource,
  what: string,
): void {
  if (keepsBytes(capabilities, read.ref.kind)) {
    assertBytes(read.body, applied.body, what);
    return;
  }
  const adapter = [k8sJson, k8sYaml].find(({ format }) => format === applied.format);
  // An opaque payload has no fields.
  if (adapter?.parse === undefined) return;
  const lost = lostField(adapter.parse(applied.body), adapter.parse(read.body), "");
  if (lost !== undefined)
    fail(`${what}: the applied field ${lost} is missing or has a different value`);
}

/**
 * Like `assertKept`, and also compares the value of a suite manifest, which works in formats that
 * cannot be parsed.
 */
export function assertManifestKept(
  backend: StoreBackend,
  applied: Pick<Sample, "format" | "body">,
  read: Resource,
  what: string,
): void {
  const fixtures = fixturesOf(backend);
  assertKept(backend.capabilities, applied, read, what);
  assertEqual(fixtures.valueOf(read), fixtures.valueOf(applied), `${what}: value`);
}

/**
 * The path of the first part of `applied` that `live` lacks. Additional fields in `live` are
 * ignored.
 */
function lostField(applied: ManifestValue, live: ManifestValue, path: string): string | undefined {
  if (applied instanceof Map) {
    if (!(live instanceof Map)) return path;
    for (const [key, value] of applied as ReadonlyMap<string, ManifestValue>) {
      const other = (live as ReadonlyMap<string, ManifestValue>).get(key);
      const lost =
        other === undefined ? `${path}.${key}` : lostField(value, other, `${path}.${key}`);
      if (lost !== undefined) return lost;
    }
    return undefined;
  }
  if (Array.isArray(applied)) {
    if (!Array.isArray(live) || live.length !== applied.length) return path;
    for (const [i, value] of applied.entries()) {
      const lost = lostField(value as ManifestValue, live[i] as ManifestValue, `${path}[${i}]`);
      if (lost !== undefined) return lost;
    }
    return undefined;
  }
  if (applied instanceof DecimalNumber) {
    return live instanceof DecimalNumber && Number(live.text) === Number(applied.text)
      ? undefined
      : path;
  }
  return applied === live ? undefined : path;
}
