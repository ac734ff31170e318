/** The settings of an etcd face. Flags and cluster files use the same names. */
import type { EtcdFaceOptions } from "@engenho/etcd-face";
import { type Command, type Options } from "../command.ts";
declare const etcdOnlyTexts: readonly ["client-ca", "etcd-prefix", "advertise-url", "max-bytes"];
/** The settings that only an etcd face has. */
export declare const etcdOnlyKeys: readonly ((typeof etcdOnlyTexts)[number] | "standby")[];
type TextKey = "port" | "host" | "tls-cert" | "tls-key" | (typeof etcdOnlyTexts)[number];
export type EtcdSettings = Partial<Record<TextKey, string | undefined> & Record<"log-requests" | "standby", boolean | undefined>>;
/** Why a standby takes no manifests. */
export declare const writesBehindFace = "it would write behind the active face: apply them with kubectl";
/** etcd's port for clients. */
export declare const defaultEtcdPort: number;
/** The options that `serve` has for the etcd face. */
export declare const etcdOptions: Command["options"];
/** Whether an etcd face has a setting. The others belong to the simulated API. */
export declare function isEtcdSetting(name: string): boolean;
/**
 * Returns undefined unless the protocol is etcd.
 *
 * @throws UsageError for a flag of the other protocol.
 */
export declare function etcdSettingsOf(options: Options): EtcdSettings | undefined;
/** Reads and checks the files that the settings name. */
export declare function etcdFaceOptionsOf(settings: EtcdSettings): Promise<EtcdFaceOptions>;
/** Reads and checks the certificates. Resolves to undefined if the settings name none. */
export declare function tlsOf(settings: EtcdSettings): Promise<EtcdFaceOptions["tls"]>;
export {};
//# sourceMappingURL=etcd-settings.d.ts.map