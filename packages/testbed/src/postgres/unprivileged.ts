/** Runs PostgreSQL's programs in namespaces of their own. */

/**
 * The arguments of `unshare` that come before the program.
 *
 * The programs refuse to run as root, and another user could not read root's cache, so the user
 * namespace gives the current user another ID. PostgreSQL overwrites its environment, and with it
 * the workspace's mark. `unshare` keeps the mark, and its death ends all processes and shared
 * memory in the namespaces.
 */
export const unprivileged: readonly string[] = [
  "--map-user=65534",
  "--map-group=65534",
  "--ipc",
  "--pid",
  "--kill-child",
];
