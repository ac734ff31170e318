/** Extracts the resource reference from a Kubernetes manifest. */
import { type ResourceRef } from "../contract/index.ts";
import { type ManifestValue } from "./manifest-value.ts";
/**
 * Builds a reference from `apiVersion`, `kind`, `metadata.name` and `metadata.namespace`. An empty
 * or null namespace means no namespace.
 *
 * For a third-party API group (one that contains a dot and does not end in `.k8s.io`), the group is
 * appended to the kind, so that two groups can define the same kind.
 *
 * @throws BackendError `invalid_manifest`, with `field` set if one field is the cause.
 *
 * @example
 * manifestReference(readJson(body));
 * // { kind: "Service.serving.knative.dev", name: "web", namespace: "shop" }
 */
export declare function manifestReference(manifest: ManifestValue): ResourceRef;
/**
 * Returns the kind if this is a `List` or a typed list such as `PodList`. An ordinary resource
 * whose kind ends in "List" has a name.
 */
export declare function listKind(root: ReadonlyMap<string, ManifestValue>): string | undefined;
//# sourceMappingURL=manifest-reference.d.ts.map