/** Says in a few words where a backup's reader could look. */

import type { ScopeRule } from "@engenho/sdk";

/** `the namespace shop`, or `some kinds`. It leaves out the exceptions for single kinds. */
export function describeScope(scope: readonly ScopeRule[]): string {
  const forAllKinds = scope.find(({ kinds }) => kinds === undefined);
  const namespaces = forAllKinds?.namespaces?.filter((namespace) => namespace !== "") ?? [];
  if (namespaces.length === 0) return "some kinds or namespaces";
  return `the ${namespaces.length === 1 ? "namespace" : "namespaces"} ${namespaces.join(", ")}`;
}
