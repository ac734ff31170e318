/** What the SDK's own dialects do beyond the members of `SqlSystem`. */

import type { Buffer } from "node:buffer";
import type { Settings } from "./address.ts";
import type { SqlSystem, SqlValue } from "./sql-system.ts";

/** The members of a `SqlSystem` that describe the server, and not the client library. */
export type SqlDialect = Omit<
  SqlSystem,
  "scheme" | "connect" | "supportsTls" | "supportsValues" | "parameters"
>;

/** A connection that has just logged in. */
export interface NewSession {
  execute(sql: string): Promise<unknown>;
  select(sql: string): Promise<readonly Readonly<Record<string, unknown>>[]>;
}

/** Private, so that any release can change it. */
export interface DialectRules {
  /** Runs on each new connection, before the statements of `SqlSystem.session`. */
  setUp(session: NewSession, settings: Settings, system: SqlSystem): Promise<void>;
  /** Returns the request that starts a transaction. */
  begin(settings: Settings): string;
  /** Set if values must be part of a statement's text. A request can then have many statements. */
  readonly inline?: {
    literal(value: Exclude<SqlValue, Buffer>): string;
    /** How bytes stay out of that text, because they may be Secrets. */
    readonly bytes: {
      /** The placeholder for a value. Indexes start at 0. */
      parameter(index: number): string;
      /** An expression that keeps the bytes of its `?` in a variable, for this transaction. */
      setVariable(index: number): string;
      /** An expression for those bytes. */
      variable(index: number): string;
      /** A query that has a row only if the bytes of its `?` have arrived as a parameter. */
      readonly probe: string;
    };
  };
  /** Values of an error's `code` or `errno` when a wait for a lock has reached its limit. */
  readonly lockTimeouts: readonly (string | number)[];
  /** By error code, replacements for messages whose advice an address cannot follow. */
  readonly messages?: Readonly<Record<string, string>>;
  /** Matches the codes of failed logins for which the server will block the client's host. */
  readonly penalizedLogins?: RegExp;
}

/** How long a vanished client can keep a store locked. */
export const idleLimitMs = 10_000;

/** The most that timers and PostgreSQL's settings accept. */
export const longestMs: number = 2 ** 31 - 1;

/** With the default timeout, this outlasts the lock of a vanished client. */
export function lockLimitMs({ timeoutMs }: Settings): number {
  return Math.min(Math.ceil(timeoutMs) + 3_000, longestMs);
}

/** A symbol survives the spreading of a dialect, and cannot clash with an author's members. */
const rulesKey = Symbol("dialect rules");

/** For a system that spells its server out. */
const noRules: DialectRules = { setUp: async () => {}, begin: () => "BEGIN", lockTimeouts: [] };

export function defineDialect(members: SqlDialect, rules: DialectRules): SqlDialect {
  return Object.freeze({ ...members, [rulesKey]: rules });
}

export function rulesOf(system: SqlSystem): DialectRules {
  return (Reflect.get(system, rulesKey) as DialectRules | undefined) ?? noRules;
}
