/** Where and how a Kubernetes face listens. Flags and cluster files use the same setting names. */
import type { KubeFaceOptions } from "@engenho/kube-face";
/** The settings that have a value. */
export declare const listenerKeys: readonly ["port", "host", "tls-cert", "tls-key", "token-file"];
/** The settings that are on or off. */
export declare const listenerSwitches: readonly ["secure", "require-namespaces"];
export type Listener = Partial<Record<(typeof listenerKeys)[number], string | undefined> & Record<(typeof listenerSwitches)[number], boolean | undefined>>;
/** The default port of `kubectl proxy`. */
export declare const defaultPort: number;
export declare function isPort(text: string): boolean;
/** Reads and checks the files that the settings name. `secure` generates the certificate and token if no files are named. */
export declare function faceOptionsOf(listener: Listener): Promise<KubeFaceOptions>;
//# sourceMappingURL=listener.d.ts.map