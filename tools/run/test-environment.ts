/**
 * The environment of all tests. They inherit only the variables that are listed here, because the
 * product and its clients read many others, which change output or name the user's own servers.
 */

import { realpathSync } from "node:fs";
import { tmpdir } from "node:os";

/** Patterns of names, in either case. */
const inherited = [
  // Programs need these to start.
  "PATH|HOME|USER|LOGNAME|XDG_CACHE_HOME|NODE_PATH|NODE_COMPILE_CACHE|(DY)?LD_LIBRARY_PATH|NIX_.*",
  "SYSTEMROOT|SYSTEMDRIVE|WINDIR|COMSPEC|PATHEXT|TEMP|TMP|USERPROFILE|(LOCAL)?APPDATA",
  "(ASDF|MISE|PYENV|VOLTA)_.*",
  // The settings of a run.
  "CI|SEED|SOAK|QUICK|BUILT|TEST|VITEST.*",
  // The testbed's.
  "ENGENHO_(TESTBED_.*|SYSTEMD)",
  "ENGENHO_(OLDEST_|NEWEST_)?(ETCD|ETCD_3_6|POSTGRES)(_MINIMUM)?",
  "ENGENHO_(ETCDCTL|KUBE_APISERVER|KUBE_CONTROLLER_MANAGER|KUBECTL|KUBEADM|HELM)(_MINIMUM)?",
  "ENGENHO_(NOMAD|VALKEY|PGBOUNCER|MYSQL|MYSQLDUMP|MARIADB|MINIO|BUN|DENO|YAML_READER)(_MINIMUM)?",
];

/** What package managers need to reach the user's registries. */
const forInstalls = [
  "(HTTPS?|ALL)_PROXY",
  "NODE_EXTRA_CA_CERTS|NODE_USE_SYSTEM_CA|SSL_CERT_.*|(CURL|REQUESTS)_CA_BUNDLE|GIT_SSL_.*",
  "(NPM|PNPM|COREPACK|PIP|CONDA|MAMBA|APT)_.*|CONDARC|MAMBARC|NETRC|NODE_AUTH_TOKEN",
  "GO(ROOT|TMPDIR|PATH|ENV|CACHE|MODCACHE|FLAGS|TOOLCHAIN|AUTH|PRIVATE|INSECURE|(NO)?(PROXY|SUMDB))",
  "XDG_(CONFIG|DATA|STATE)_HOME",
];

/** Loopback and the testbed's networks. Not every client understands a range. */
const ownAddresses = "localhost,127.0.0.1,::1,127.0.0.0/8,198.18.0.0/15";

/**
 * @param shell The user's variables.
 * @param run Whether some of its tests install packages.
 * @returns Variables to set, or with `undefined` to remove.
 */
export function testEnvironment(
  shell: NodeJS.ProcessEnv,
  { installs }: { installs: boolean },
): Record<string, string | undefined> {
  const patterns = installs ? [...inherited, ...forInstalls] : inherited;
  const kept = new RegExp(`^(${patterns.join("|")})$`, "i");
  const removed = Object.keys(shell).filter((name) => !kept.test(name));
  const lists = [shell["no_proxy"], shell["NO_PROXY"], ownAddresses];
  // Without repeats, because vitest loads its configuration again for each project.
  const exceptions = new Set(lists.flatMap((list) => (list ? list.split(",") : [])));
  // Many clients understand the wildcard only if it stands alone.
  const direct = exceptions.has("*") ? "*" : [...exceptions].join(",");
  return {
    ...Object.fromEntries(removed.map((name) => [name, undefined])),
    ...(installs && { no_proxy: direct, NO_PROXY: direct }),
    // A store reports its real path.
    TMPDIR: realpathSync(tmpdir()),
    LANG: "C.UTF-8",
    TERM: "xterm",
    // Without it, bash takes a socket on stdin for a remote login, and reads the bashrc files.
    SHLVL: "1",
    NODE_ENV: "test",
    PYTHONDONTWRITEBYTECODE: "1",
  };
}
