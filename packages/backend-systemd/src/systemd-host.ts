/** The paths of systemd's files and bus socket. */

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
    socket: join(root, "run/dbus/system_bus_socket"),
    journalArguments: [`--root=${root}`, "--unit"],
  };
}

/** The current user's manager. It runs while the user is logged in, or always if lingering is enabled. */
export function userHost(root: string): SystemdHost {
  const home = join(root, homedir());
  const runtime = join(root, process.env["XDG_RUNTIME_DIR"] ?? `/run/user/${process.getuid?.()}`);
  return {
    unitDirectory: join(home, ".config/systemd/user"),
    scratchDirectory: join(runtime, "systemd/user"),
    stateDirectory: join(home, ".local/state/engenho"),
    socket: join(runtime, "bus"),
    journalArguments: [`--root=${root}`, "--user-unit"],
  };
}
