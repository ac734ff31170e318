/** One call of each verb, for requirements that apply to all verbs. */

import type { ErrorCode, ReadOptions, ResourceRef, StoreBackend, Verb } from "@engenho/sdk";
import { assertRejects } from "./assertions.ts";
import type { Manifest } from "./fixtures/fixtures.ts";

/** A verb, ready to be called on a backend. */
export interface VerbCall {
  readonly verb: Verb;
  call(backend: StoreBackend, options?: ReadOptions): Promise<unknown>;
}

/** The empty snapshot: an empty CBOR array. */
const emptySnapshot: Uint8Array = Uint8Array.of(0x80);

/** Calls of all seven verbs for this manifest. */
export function verbCalls(manifest: Manifest): readonly VerbCall[] {
  const { ref, format, body } = manifest;
  return [
    { verb: "apply", call: (backend, options) => backend.apply(format, body, options) },
    ...referenceCalls(ref, format),
    { verb: "snapshot", call: (backend, options) => backend.snapshot(options) },
    { verb: "restore", call: (backend, options) => backend.restore(emptySnapshot, options) },
  ];
}

/** Calls of the verbs that accept a reference, or its kind and namespace. */
export function referenceCalls(
  { kind, name, namespace }: ResourceRef,
  format: string,
): readonly VerbCall[] {
  const ref: ResourceRef = namespace === undefined ? { kind, name } : { kind, name, namespace };
  return [
    { verb: "get", call: (backend, options) => backend.get(ref, format, options) },
    { verb: "list", call: (backend, options) => backend.list(kind, namespace, format, options) },
    { verb: "delete", call: (backend, options) => backend.delete(ref, options) },
    { verb: "watch", call: (backend, options) => backend.watch(kind, namespace, format, options) },
  ];
}

/**
 * Fails unless every verb rejects with this code and outcome `none`. Reads go first, because a
 * rejected write may clear a cache.
 */
export async function assertVerbsReject(
  backend: StoreBackend,
  manifest: Manifest,
  code: ErrorCode,
  when: string,
  options?: ReadOptions,
): Promise<void> {
  const { verbs } = backend.capabilities;
  const calls = verbCalls(manifest).filter(({ verb }) => code === "closed" || verbs.includes(verb));
  const expected = { outcome: "none", ...(code !== "aborted" && { retryable: false }) } as const;
  const refused = ({ verb, call }: VerbCall): Promise<unknown> =>
    assertRejects(call(backend, options), code, `${verb} ${when}`, expected);
  await Promise.all([...calls.filter(isRead), ...calls].map(refused));
}

/** Whether the verb is a read, whose result a backend might cache. */
export const isRead = ({ verb }: VerbCall): boolean => ["get", "list", "snapshot"].includes(verb);
