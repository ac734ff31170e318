/** The reference that a Kubernetes manifest declares. */
import { type ResourceRef } from "../contract/index.ts";
import { type ManifestValue } from "./manifest-value.ts";
/**
 * Reads `apiVersion`, `kind`, `metadata.name` and `metadata.namespace`. An empty or null namespace is
 * none. A kind of an API group that is not Kubernetes' own (it has a dot and does not end in
 * `.k8s.io`) gets the group behind it, so that two groups may use one kind.
 *
 * @throws BackendError `invalid_manifest`, with `field` where one is at fault.
 * @example
 * manifestReference(readJson(body)); // { kind: "Service.serving.knative.dev", name: "web", namespace: "shop" }
 */
export declare function manifestReference(manifest: ManifestValue): ResourceRef;
/** The kind of a `List` or a typed one, such as `PodList`. A resource whose kind ends so has a name. */
export declare function listKind(root: ReadonlyMap<string, ManifestValue>): string | undefined;
//# sourceMappingURL=manifest-reference.d.ts.map