/** MySQL and MariaDB, for the MySQL example. */

import type { ServerKind } from "./server-kind.ts";

/** MySQL. The testbed's replicas use the statements of version 8.4. */
export const mysql: ServerKind = {
  name: "mysqld",
  variable: "ENGENHO_MYSQL",
  minimumVersion: "8.4.0",
  versionArguments: ["--version"],
  versionPattern: /Ver ([\d.]+)/,
  conda: { package: "mysql-server", version: "9.6.0", program: "mysqld", keepsAllFiles: true },
};

/** MySQL's client programs. `mysql` must be in the same directory. */
export const mysqldump: ServerKind = {
  name: "mysqldump",
  variable: "ENGENHO_MYSQLDUMP",
  minimumVersion: "8.4.0",
  versionArguments: ["--version"],
  versionPattern: /Ver ([\d.]+)/,
  conda: { package: "mysql-client", version: "9.6.0", program: "mysqldump", keepsAllFiles: true },
};

/** Debian's build needs the packages `libaio1`, `libnuma1` and `liburing2`. */
export const mariadb: ServerKind = {
  name: "mariadbd",
  variable: "ENGENHO_MARIADB",
  minimumVersion: "10.11.0",
  versionArguments: ["--version"],
  versionPattern: /Ver ([\d.]+)/,
  debian: { package: "mariadb-server-core", program: "usr/sbin/mariadbd" },
};
