/** A unit file that a resource is rendered into. */
/** One unit file. */
export interface Unit {
    /** The unit's name in systemd: `shop:web.service`. */
    readonly name: string;
    readonly text: string;
    /**
     * The links that enable it: `multi-user.target.wants/web.service`. An apply starts a unit only if
     * it has links.
     */
    readonly links: readonly string[];
}
//# sourceMappingURL=unit.d.ts.map