/** Ranks etcd's log lines by how well they explain a member's failure. */

/** A parsed log line. */
export interface LogLine {
  /** Higher ranks are more informative. A negative rank means that the line reports no problem. */
  readonly rank: number;
  /** The text to show to the user. */
  readonly message: string;
}

const levels = ["warn", "error", "dpanic", "panic", "fatal"];

/** Messages that explain a failure by themselves, at whatever level etcd logs them. */
const reasons =
  /the member has been permanently removed from the cluster|request sent was ignored.* cluster ID mismatch/;

/** Warnings that etcd logs on every start or shutdown, or when a peer leaves. */
const routineWarnings = [
  /^simple token is not cryptographically signed/,
  /^(?:automatically generate certificates|scheme is HTTP while key and cert files are present)/,
  /^Running http and grpc server on single port/,
  /^(?:Failed to detect|failed to update).*missing term information/s,
  /(?:server is stopping|[Ss]erver closed|use of closed network connection)$/,
  /^(?:lost|closed) TCP streaming connection/,
];

/** Plain-text lines from invalid flags and from panics. */
const plain = /^(?:flag |bad flag |invalid (?:boolean )?(?:value|flag) |panic:|fatal error:)/;

/**
 * Parses a log line. Lines that are not JSON come from the shell, or from etcd before its logger
 * starts.
 */
export function readLogLine(line: string): LogLine {
  try {
    const { level, msg, error } = JSON.parse(line) as Readonly<Record<string, unknown>>;
    const message = [msg, error].filter((part) => typeof part === "string").join(": ");
    const [reason] = reasons.exec(message) ?? [];
    if (reason !== undefined) return { rank: levels.length + 1, message: reason };
    const isCommon = routineWarnings.some((pattern) => pattern.test(message));
    return { rank: isCommon ? -1 : levels.indexOf(String(level)), message };
  } catch {
    return { rank: plain.test(line) ? levels.length : -1, message: line };
  }
}

/** Returns advice if the logged error is one that a restart cannot fix. */
export function adviceFor(loggedError: string | undefined): string | undefined {
  return advice.find(([pattern]) => loggedError !== undefined && pattern.test(loggedError))?.[1];
}

const advice: readonly (readonly [RegExp, string])[] = [
  [
    /permanently removed from the cluster/,
    "it can rejoin only as a new member: run `etcdctl member add` and use an empty `logDir`",
  ],
  [/^failed to verify flags|^(?:flag|bad flag|invalid)\b.* -/, "check `flags`"],
];
