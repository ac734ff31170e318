/** Kubernetes manifests in JSON. */
import type { FormatAdapter } from "./format-adapter.ts";
/** Reads strict JSON (RFC 8259): equal names in one object are refused, numbers keep their digits. */
export declare const k8sJson: FormatAdapter;
//# sourceMappingURL=k8s-json.d.ts.map