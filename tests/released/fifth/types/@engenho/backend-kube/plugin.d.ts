/** Addresses of Kubernetes clusters: `kube:` and `kube:context`. */
import { type BackendPlugin } from "@engenho/sdk";
/**
 * Opens `kube:` (the current kubeconfig context) and `kube:context`, with the parameters `store`,
 * `namespaces`, `kinds`, `adopt`, `createNamespaces`, `reads` and `timeout`.
 */
export declare const plugin: BackendPlugin;
//# sourceMappingURL=plugin.d.ts.map