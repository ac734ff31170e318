/** Validates the references that a driver returns. */

import { BackendError, type ResourceRef } from "../contract/index.ts";

/**
 * Checks the types of a reference's fields. SQL and JSON sources often yield `namespace: null`,
 * which matches no cached resource, so a change with it would be lost silently.
 *
 * @throws BackendError `internal`, with `field` set.
 */
export function checkDriverReference(ref: unknown, member: string): asserts ref is ResourceRef {
  if (typeof ref !== "object" || ref === null) throw invalid(member, "ref", "an object", ref);
  const { kind, name, namespace } = ref as Record<keyof ResourceRef, unknown>;
  if (typeof kind !== "string") throw invalid(member, "ref.kind", "a string", kind);
  if (typeof name !== "string") throw invalid(member, "ref.name", "a string", name);
  if (namespace !== undefined && typeof namespace !== "string") {
    const expected = "a string, or omitted for a cluster-scoped resource";
    throw invalid(member, "ref.namespace", expected, namespace);
  }
}

function invalid(member: string, field: string, expected: string, value: unknown): BackendError {
  const found = value === null || value === undefined ? String(value) : `of type ${typeof value}`;
  const reason = `${field} from ${member} is ${found}: it must be ${expected}`;
  return new BackendError("internal", reason, { field, outcome: "none" });
}
