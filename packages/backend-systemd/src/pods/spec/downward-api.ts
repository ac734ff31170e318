/** References to a Pod's own fields, in variables and in volumes. */

import type { Fields } from "./fields.ts";

/** A field of the Pod, such as `metadata.name`, or a resource of one of its containers. */
export type DownwardReference =
  | { readonly fieldPath: string }
  | {
      /** Undefined: the container that has the variable. */
      readonly container: string | undefined;
      readonly group: "limits" | "requests";
      readonly resource: "cpu" | "memory";
      readonly divisor: number;
    };

const sharedPaths = /^metadata\.(name|namespace|uid|(labels|annotations)\['[^']+'\])$/;

/** The other fields that Kubernetes allows in each place. */
const pathsIn = {
  variable: [
    "spec.nodeName",
    "spec.serviceAccountName",
    "status.podIP",
    "status.podIPs",
    "status.hostIP",
    "status.hostIPs",
  ],
  file: ["metadata.labels", "metadata.annotations"],
};

/** Reads `fieldRef` or `resourceFieldRef`. Returns undefined if there is neither. */
export function readDownwardReference(
  source: Fields,
  place: "variable" | "file",
  containerNames: readonly string[],
): DownwardReference | undefined {
  const field = source.fields("fieldRef");
  if (field !== undefined) {
    field.oneOf("apiVersion", "v1");
    const fieldPath = field.required("fieldPath");
    const others = pathsIn[place];
    if (!sharedPaths.test(fieldPath) && !others.includes(fieldPath)) {
      const shared = "metadata.name, metadata.namespace, metadata.uid, a label, an annotation";
      field.refuse("fieldPath", `must be one of ${shared}, ${others.join(", ")}`);
    }
    return { fieldPath };
  }
  const selector = source.fields("resourceFieldRef");
  if (selector === undefined) return undefined;
  const container =
    place === "file" ? selector.required("containerName") : selector.text("containerName");
  if (container !== undefined && !containerNames.includes(container))
    selector.refuse("containerName", "does not name a container of this Pod");
  const name = selector.oneOf(
    "resource",
    "limits.cpu",
    "limits.memory",
    "requests.cpu",
    "requests.memory",
  );
  if (name === undefined) selector.refuse("resource", "is missing");
  return {
    container,
    group: name?.startsWith("limits") === true ? "limits" : "requests",
    resource: name?.endsWith("cpu") === true ? "cpu" : "memory",
    divisor: selector.quantity("divisor") ?? 1,
  };
}
