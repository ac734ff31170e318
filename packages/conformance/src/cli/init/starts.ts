/** What a new package can start from. Files in `templates/<name>` replace the common ones. */

export interface Start {
  /** The value of `--from`. */
  readonly name: string;
  /** The kind of system that it is for. */
  readonly purpose: string;
  /** The files that an author changes, and the job of each. */
  readonly sources: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  /** If it needs a server: an example of what follows the scheme in an address. */
  readonly server?: string;
}

const driverSources = {
  "src/driver.ts": "reads and writes your system: start here",
  "src/open.ts": "the factory, and the capabilities that the backend declares",
  "src/plugin.ts": "parses addresses for the commands",
};

export const starts: readonly Start[] = [
  {
    name: "sql",
    purpose: "MySQL or MariaDB",
    sources: { "src/plugin.ts": "the login: start here" },
    dependencies: { mysql2: "^3.27.0" },
    server: "//user@127.0.0.1/database",
  },
  {
    name: "postgres",
    purpose: "PostgreSQL, with a client library or login of your own",
    sources: { "src/plugin.ts": "the login: start here" },
    dependencies: { pg: "^8.23.1" },
    devDependencies: { "@types/pg": "^8.23.1" },
    server: "//user@127.0.0.1/database",
  },
  {
    name: "object-store",
    purpose: "a server that can create a key only if it is free, like etcd or NATS",
    sources: { "src/plugin.ts": "four calls to etcd: replace them with your system's" },
    server: "//127.0.0.1/demo",
  },
  {
    name: "log",
    purpose: "any other shared database with transactions",
    sources: { ...driverSources, "src/layout.ts": "the layout version, and later its migrations" },
  },
  { name: "map", purpose: "a system that only one process uses at a time", sources: driverSources },
];
