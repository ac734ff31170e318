/** Kubernetes manifests in YAML. */
import type { FormatAdapter } from "./format-adapter.ts";
/**
 * The adapter for YAML as kubectl reads it. A body holds one document; empty documents are ignored.
 */
export declare const k8sYaml: FormatAdapter;
//# sourceMappingURL=k8s-yaml.d.ts.map