/** The paths of systemd's files and bus socket. */

import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";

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
export function systemHost(root: string): SystemdHost {
  return {
    unitDirectory: join(root, "etc/systemd/system"),
    scratchDirectory: join(root, "run/systemd/system"),
    stateDirectory: join(root, "var/lib/engenho"),
    socket: socketOf(join(root, "run"), "dbus/system_bus_socket"),
    journalArguments: [`--root=${root}`, "--unit"],
  };
}

/**
 * The current user's manager. It runs while the user is logged in, or always if lingering is
 * enabled.
 */
export function userHost(root: string): SystemdHost {
  const home = join(root, homedir());
  const runtime = join(root, process.env["XDG_RUNTIME_DIR"] ?? `/run/user/${process.getuid?.()}`);
  return {
    unitDirectory: join(home, ".config/systemd/user"),
    scratchDirectory: join(runtime, "systemd/user"),
    stateDirectory: join(home, ".local/state/engenho"),
    socket: socketOf(runtime, "bus"),
    journalArguments: [`--root=${root}`, "--user-unit"],
  };
}

/**
 * A user's manager reads `XDG_CONFIG_HOME` from its own environment, which may differ from this
 * process's. Its search path shows the result: it starts with `user.control`, next to the user's
 * unit directory.
 */
export function withUnitPath(host: SystemdHost, searchPath: readonly string[]): SystemdHost {
  const control = searchPath.find((path) => path.endsWith("/user.control"));
  if (control === undefined) return host;
  return { ...host, unitDirectory: control.slice(0, -".control".length) };
}

/**
 * A session bus is a separate package, which servers often lack. `systemctl` does not need it
 * either.
 */
function socketOf(runtimeDirectory: string, busName: string): string {
  const bus = join(runtimeDirectory, busName);
  const direct = join(runtimeDirectory, "systemd/private");
  return !existsSync(bus) && existsSync(direct) ? direct : bus;
}
