/** The paths of systemd's files and bus socket. */
/** The paths of one systemd: the system's or a user's. */
export interface SystemdHost {
    /** The directory for the administrator's unit files. */
    readonly unitDirectory: string;
    /** A directory for unit files that is emptied at boot. */
    readonly scratchDirectory: string;
    /** Where stores keep their records. */
    readonly stateDirectory: string;
    /** The socket of the bus, or the one on which the manager itself listens if there is no bus. */
    readonly socket: string;
    /** The arguments of journalctl that select this systemd's journal. A unit name follows them. */
    readonly journalArguments: readonly string[];
}
/** The system manager of the machine whose root directory is `root`. */
export declare function systemHost(root: string): SystemdHost;
/**
 * The current user's manager. It runs while the user is logged in, or always if lingering is
 * enabled.
 */
export declare function userHost(root: string): SystemdHost;
/**
 * A user's manager reads `XDG_CONFIG_HOME` from its own environment, which may differ from this
 * process's. Its search path shows the result: it starts with `user.control`, next to the user's
 * unit directory.
 */
export declare function withUnitPath(host: SystemdHost, searchPath: readonly string[]): SystemdHost;
//# sourceMappingURL=systemd-host.d.ts.map