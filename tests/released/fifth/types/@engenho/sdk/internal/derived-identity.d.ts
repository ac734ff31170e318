/**
 * The values that both faces show for an object that is stored without them. Users have seen them
 * and refer to them, so the formulas never change.
 */
/** A stable uid for an object that was written to the store directly. */
export declare function derivedUid(group: string, kind: string, namespace: string | undefined, name: string): string;
/**
 * An address in 10.96.0.0/12, the usual service range.
 *
 * @param key `namespace/name`
 */
export declare function derivedClusterIp(key: string): string;
/**
 * A port from 30000 to 32767.
 *
 * @param key `namespace/name/port`
 */
export declare function derivedNodePort(key: string): number;
//# sourceMappingURL=derived-identity.d.ts.map