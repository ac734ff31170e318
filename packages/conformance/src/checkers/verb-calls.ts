/** One call of each verb, for requirements that hold for all of them. */

import type { ErrorCode, ReadOptions, ResourceRef, StoreBackend, Verb } from "@engenho/sdk";
import { assertRejects } from "./assertions.ts";
import type { Manifest } from "../fixtures/fixtures.ts";

/** A verb, ready to be called on a backend. */
export interface VerbCall {
  readonly verb: Verb;
  call(backend: StoreBackend, options?: ReadOptions): Promise<unknown>;
}

/** The empty snapshot: a CBOR array of nothing. */
const emptySnapshot: Uint8Array = Uint8Array.of(0x80);

/** All seven verbs, about this manifest. */
export function verbCalls(manifest: Manifest): readonly VerbCall[] {
  const { ref, format, body } = manifest;
  return [
    { verb: "apply", call: (backend, options) => backend.apply(format, body, options) },
    ...referenceCalls(ref, format),
    { verb: "snapshot", call: (backend, options) => backend.snapshot(options) },
    { verb: "restore", call: (backend, options) => backend.restore(emptySnapshot, options) },
  ];
}

/** The verbs that take a reference, or the kind and namespace of one, as an argument. */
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

/** Fails unless each verb is refused without an effect. Reads come first: a refused write may clear a cache. */
export async function assertVerbsReject(
  backend: StoreBackend,
  manifest: Manifest,
  code: ErrorCode,
  when: string,
  options?: ReadOptions,
): Promise<void> {
  const { verbs } = backend.capabilities;
  const calls = verbCalls(manifest).filter(({ verb }) => code === "closed" || verbs.includes(verb));
  const due = { outcome: "none", ...(code !== "aborted" && { retryable: false }) } as const;
  const refused = ({ verb, call }: VerbCall): Promise<unknown> =>
    assertRejects(call(backend, options), code, `${verb} ${when}`, due);
  await Promise.all([...calls.filter(isRead), ...calls].map(refused));
}

/** Whether a backend may keep its answer. */
export const isRead = ({ verb }: VerbCall): boolean => ["get", "list", "snapshot"].includes(verb);
