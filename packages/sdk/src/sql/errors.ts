/** Translates the errors of the author's client. */

import { BackendError, type ErrorCode } from "../contract/index.ts";
import { rulesOf } from "./dialect.ts";
import type { SqlSystem } from "./sql-system.ts";

/** `other` is any error of the client that the author has not listed, such as a lost connection. */
type Meaning = keyof SqlSystem["errors"] | "locked" | "other";

/** None is `conflict` or `not_found`, which callers would take for facts about their resource. */
const translations: Record<Meaning, readonly [code: ErrorCode, advice: string]> = {
  missing: ["unavailable", "check the address, and that the database and its tables exist"],
  conflict: ["unavailable", "another session was in the way; try again"],
  denied: ["permission_denied", "check the user, the password and the user's rights"],
  full: ["no_space", "free space on the database server"],
  locked: [
    "unavailable",
    "another writer has the store, or its tables are locked; try again, or raise the address's timeout",
  ],
  other: ["unavailable", "check the server and the address"],
};

/** Node attaches the certificate to this error only. Some clients replace its code. */
const wrongNameAdvice = "check the host, or give the certificate's name as tlsServerName";

/** A failed login or statement. Only a commit changes a store, so its outcome is `none`. */
export class SqlError extends BackendError {
  readonly meaning: Meaning;
  /** The client's message. */
  readonly problem: string;
  /** Whether the server counts this failure against the client's host. */
  readonly isPenalized: boolean;

  constructor(system: SqlSystem, error: unknown) {
    const { message, code, errno, stack } = Object(error) as NodeJS.ErrnoException;
    const { lockTimeouts, messages, penalizedLogins } = rulesOf(system);
    const listed = Object.entries({ ...system.errors, locked: lockTimeouts }).find(([, values]) =>
      values.some((value) => value === code || value === errno),
    );
    const meaning = (listed?.[0] ?? "other") as Meaning;
    // An AggregateError, from a name with several addresses, has no message.
    const problem = withoutBytes(String(message || code || error)).replace(/\.$/, "");
    // Clients attach the statement's values to their errors, and those may be Secrets.
    const cause = Object.assign(new Error(problem), {
      code,
      errno,
      stack: withoutBytes(stack ?? problem),
    });
    const [errorCode, advice] = translations[meaning];
    const reason = `${problem}: ${"cert" in Object(error) ? wrongNameAdvice : advice}`;
    super(errorCode, messages?.[String(code)] ?? reason, { cause, outcome: "none" });
    this.meaning = meaning;
    this.problem = problem;
    this.isPenalized = penalizedLogins?.test(String(code)) === true;
  }
}

/** Some clients quote a statement's values in messages, with bytes in hexadecimal. */
function withoutBytes(text: string): string {
  return text.replaceAll(/[\da-f]+/gi, (digits) => (digits.length < 32 ? digits : "***"));
}

export function means(error: unknown, meaning: Meaning): error is SqlError {
  return error instanceof SqlError && error.meaning === meaning;
}

export function unavailable(reason: string): BackendError {
  return new BackendError("unavailable", reason, { outcome: "none" });
}

/** The author's code has broken a rule of `SqlSystem`. */
export function pluginBug(problem: string): BackendError {
  return new BackendError("internal", `${problem}: correct the plugin`, { outcome: "none" });
}
