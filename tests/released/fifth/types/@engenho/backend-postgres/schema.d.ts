/** The tables, and the procedure that commits a batch in one round trip. */
/** The version of the format, as docs/formats.md describes it. */
export declare const schemaVersion = 1;
/**
 * The server's time in microseconds, which is the lowest position that a write gets. Positions are
 * clients' resource versions, so a promoted replica must not give out the lost ones again.
 */
export declare const clockPosition = "(extract(epoch FROM clock_timestamp()) * 1000000)::bigint";
/**
 * Returns the SQL that creates the backend's tables, for an administrator to run. It is needed only
 * if the store's own role may not create them. Running it again changes nothing.
 *
 * @example
 * console.log(postgresSchemaSql({ writer: "shop", reader: "backup" }));
 */
export declare function postgresSchemaSql(options?: {
    /** The `schema` of the address. Default: `engenho`. */
    readonly schema?: string | undefined;
    /** A role that may create, read and write every store in the schema. Default: none. */
    readonly writer?: string | undefined;
    /** A role that may read them. Default: none. */
    readonly reader?: string | undefined;
}): string;
/** @param schema A quoted identifier. */
export declare function definitions(schema: string): string;
//# sourceMappingURL=schema.d.ts.map