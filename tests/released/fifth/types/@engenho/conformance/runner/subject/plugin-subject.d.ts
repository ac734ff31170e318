/** Builds a subject from a plugin's `testing` member. */
import type { BackendPlugin, PluginTesting, StoreLocation, TcpEndpoint } from "@engenho/sdk";
import type { Damage, Subject } from "./subject.ts";
/** Members of a subject that replace or extend those that a plugin provides. */
export type ExtraHooks = Partial<Omit<Subject, "damage">> & {
    /** More ways to corrupt a store. `truncate` must come from here or from the plugin. */
    readonly damage?: Partial<Damage>;
};
/** A plugin and the address to test it at. */
export interface PluginTarget {
    readonly scheme: string;
    readonly address: string;
    readonly testing: PluginTesting | undefined;
    /** Parses an address of this plugin. */
    locate(address: string): Promise<StoreLocation>;
}
/**
 * Returns the subject that `conformance ADDRESS` uses for this plugin, with extra hooks. Its stores
 * are scratch stores, at `plugin.testing.scratch(address, storeName(context))`.
 *
 * @throws CannotRunError if the plugin cannot create separate scratch stores.
 * @example
 * export default await pluginSubject(plugin, "redis://127.0.0.1/test", {
 *   module: import.meta.url,
 *   fail: (context) => makeReadOnly(storeName(context)),
 * });
 */
export declare function pluginSubject(plugin: BackendPlugin, address: string, { damage: extraDamage, ...hooks }?: ExtraHooks): Promise<Subject>;
/** The store at the address itself is never opened, copied to or destroyed. */
export declare function scratchSubject(target: PluginTarget): Promise<Subject>;
/** Plugins and subjects may be written in JavaScript, so their types prove nothing. */
export declare function isEndpoint(value: unknown): value is TcpEndpoint;
//# sourceMappingURL=plugin-subject.d.ts.map