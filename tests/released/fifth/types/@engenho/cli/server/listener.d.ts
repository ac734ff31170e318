/** Where and how a Kubernetes face listens. Flags and cluster files use the same setting names. */
import type { KubeFaceOptions } from "@engenho/kube-face";
/** The settings that have a value. */
export declare const listenerKeys: readonly ["port", "host", "tls-cert", "tls-key", "token-file", "kubeconfig", "event-ttl"];
/** The settings that are on or off. */
export declare const listenerSwitches: readonly ["secure", "require-namespaces", "log-requests"];
export type Listener = Partial<Record<(typeof listenerKeys)[number], string | undefined> & Record<(typeof listenerSwitches)[number], boolean | undefined>>;
type Tls = NonNullable<KubeFaceOptions["tls"]>;
/** The default port of `kubectl proxy`. */
export declare const defaultPort: number;
export declare const loopbackHosts: readonly string[];
export declare function isPort(text: string): boolean;
/**
 * Reads and checks the files that the settings name. `secure` generates the certificate and token
 * if no files are named.
 */
export declare function faceOptionsOf(listener: Listener): Promise<KubeFaceOptions>;
export declare function readTls(certFile: string, keyFile: string): Promise<Tls>;
export {};
//# sourceMappingURL=listener.d.ts.map