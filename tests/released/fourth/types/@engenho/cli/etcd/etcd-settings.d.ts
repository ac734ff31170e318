/** The settings of an etcd face. Flags and cluster files use the same names. */
import type { EtcdFaceOptions } from "@engenho/etcd-face";
import { type Command, type Options } from "../command.ts";
/** The settings that only an etcd face has. */
export declare const etcdOnlyKeys: readonly ["client-ca", "etcd-prefix"];
declare const etcdKeys: readonly ["port", "host", "tls-cert", "tls-key", "client-ca", "etcd-prefix"];
export type EtcdSettings = Partial<Record<(typeof etcdKeys)[number], string | undefined> & {
    "log-requests": boolean | undefined;
}>;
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
export {};
//# sourceMappingURL=etcd-settings.d.ts.map