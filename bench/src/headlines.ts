/** Selects the cases that docs/benchmarks.md shows, and gives them short descriptions. */

/** One row of the summary. */
export interface Headline {
  readonly measure: string;
  readonly baseline: string;
  /** The names of the cases whose ratios it shows. */
  readonly cases: readonly string[];
}

/** The rows about one subject, whose cases are in one suite. */
export interface Topic {
  readonly subject: string;
  readonly suite: string;
  readonly rows: readonly Headline[];
}

function row(measure: string, baseline: string, ...cases: readonly string[]): Headline {
  return { measure, baseline, cases };
}

const creates = "ConfigMap creates through kube-apiserver";
const cpuTime = "the server's CPU time for 1,000 transactions";
const durable = "applies that survive power loss";
const small = ["applies of 256 bytes, 1 client", "applies of 256 bytes, 64 clients"];
const writers = ["applies of 1 KiB, 1 writer", "applies of 1 KiB, 64 writers"];
const onLoopback = writers.map((name) => `${name}, on loopback`);

export const topics: readonly Topic[] = [
  {
    subject: "The suite",
    suite: "conformance",
    rows: [
      row("CPU time for each store call", "abstract-level's suite", "CPU time for each store call"),
    ],
  },
  {
    subject: "Simulated API",
    suite: "face",
    rows: [
      row("CPU time to start", "kube-apiserver and etcd", "start-up, CPU time"),
      row("memory after the start", "the same", "start-up, memory"),
      row("time of `kubectl apply`", "kube-apiserver", "kubectl apply, new ConfigMaps"),
    ],
  },
  {
    subject: "etcd face, journaled directory",
    suite: "etcd-face",
    rows: [
      row(
        "creates through kube-apiserver, 1 and 32 clients",
        "etcd",
        `${creates}, 1 at once`,
        `${creates}, 32 at once`,
      ),
      row("transactions of one gRPC client", "etcd", "transactions of one client"),
      row(
        "CPU time for a transaction, 1 and 64 clients",
        "etcd",
        `${cpuTime}, 1 at once`,
        `${cpuTime}, 64 at once`,
      ),
      row(
        "memory after that load, with Node itself",
        "etcd",
        "resident memory after such transactions",
      ),
      row(
        "growth of memory",
        "the stored bytes",
        "growth of resident memory during such transactions",
      ),
    ],
  },
  {
    subject: "etcd face, shared store",
    suite: "etcd-face",
    rows: [
      row(
        "creates on PostgreSQL, 1 and 32 clients",
        "etcd",
        `${creates} on PostgreSQL, 1 at once`,
        `${creates} on PostgreSQL, 32 at once`,
      ),
      row(
        "CPU time to start on 100,000 objects",
        "opening `etcd://`",
        "CPU time of a start on another program's objects, on etcd://",
      ),
    ],
  },
  {
    subject: "Memory",
    suite: "sdk",
    rows: [
      row("applies of YAML", "parsing it with js-yaml", "apply YAML, 1 KB, against a fast parser"),
    ],
  },
  {
    subject: "Directory",
    suite: "fs",
    rows: [
      row(
        "durable applies, 1 and 64 writers",
        "the same system calls in C",
        `${durable}, 1 writer`,
        `${durable}, 64 writers`,
      ),
      row("with a journal, 1 writer", "`node:sqlite`", "the journal, 1 writer"),
    ],
  },
  {
    subject: "etcd",
    suite: "raft",
    rows: [row("applies, 1 and 64 clients", "plain grpc-js", ...small)],
  },
  {
    subject: "PostgreSQL",
    suite: "postgres",
    rows: [row("applies, 1 and 64 writers", "plain upserts", ...onLoopback)],
  },
  {
    subject: "`createSqlPlugin`",
    suite: "sql",
    rows: [row("applies, 1 and 64 writers", "the PostgreSQL backend", ...onLoopback)],
  },
  {
    subject: "S3 example, on MinIO",
    suite: "s3",
    rows: [row("applies, 1 and 64 writers", "conditional PUTs", ...writers)],
  },
  {
    subject: "etcd example",
    suite: "hints",
    rows: [
      row("time to another handle's watch", "polling", "from an apply to another handle's event"),
    ],
  },
  {
    subject: "Kubernetes",
    suite: "kube",
    rows: [row("applies, 1 and 64 clients", "plain server-side applies", ...small)],
  },
  {
    subject: "Nomad",
    suite: "nomad",
    rows: [row("applies, 1 client", "parse and register", "applies of new jobs, 1 client")],
  },
  {
    subject: "systemd",
    suite: "systemd",
    rows: [
      row(
        "applies of one unit text, 1 client",
        "a durable file and `StartUnit`",
        "applies of a service that starts, 1 client",
      ),
    ],
  },
  {
    subject: "A cluster file",
    suite: "mix",
    rows: [
      row("applies and gets, in memory", "`mix()`", "apply through a mix", "get through a mix"),
    ],
  },
  {
    subject: "The command",
    suite: "face",
    rows: [
      row("CPU time of `engenho apply`", "the SDK alone", "engenho apply to memory:, CPU time"),
    ],
  },
];
