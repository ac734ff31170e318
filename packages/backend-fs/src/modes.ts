/**
 * Permission bits for everything that the store creates. Resources include Secrets, and the root
 * may be an existing world-readable directory, so other users get no access. The umask decides what
 * the group gets.
 */

/** The mode of new files, before the umask. */
export const fileMode = 0o660;

/** The mode of new directories, before the umask. */
export const directoryMode = 0o770;

/** The mode of a root directory that the store creates itself. */
export const rootMode = 0o700;
