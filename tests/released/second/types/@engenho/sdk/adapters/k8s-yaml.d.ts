/** Kubernetes manifests in YAML. */
import type { FormatAdapter } from "./format-adapter.ts";
/** Reads one document a body, as kubectl does; empty ones beside it do not count. */
export declare const k8sYaml: FormatAdapter;
//# sourceMappingURL=k8s-yaml.d.ts.map