/** Kubernetes manifests in JSON. */
import type { FormatAdapter } from "./format-adapter.ts";
/** The adapter for strict JSON (RFC 8259). It rejects duplicate keys and keeps numbers exact. */
export declare const k8sJson: FormatAdapter;
//# sourceMappingURL=k8s-json.d.ts.map