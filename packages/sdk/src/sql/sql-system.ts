/** What an author gives to `createSqlPlugin`. */

import type { Buffer } from "node:buffer";
import type { Socket } from "node:net";
import type { ParameterType } from "../plugin/index.ts";

/**
 * Describes a SQL server and its client library. `mysqlDialect` and `postgresDialect` supply the
 * members that describe the server. See docs/sql.md.
 */
export interface SqlSystem<Parameters extends object = object> {
  /** The scheme of its addresses, without the colon. It is also the backend's name. */
  readonly scheme: string;
  /** The port of an address that names none. */
  readonly port: number;
  /** The environment variable with the password, such as `MYSQL_PWD`. */
  readonly passwordVariable: string;
  /** More address parameters, as for `parseAddress`. They must not hold secrets. Default: none. */
  readonly parameters?: { readonly [Name in keyof Parameters]: ParameterType<Parameters[Name]> };
  /**
   * Set it if `connect` obeys {@link SqlLogin.tls}. Default: false, and an address that asks for
   * TLS is refused before a password is sent.
   */
  readonly supportsTls?: boolean;
  /** @deprecated It has no effect. The SDK finds out whether `query` passes its values. */
  readonly supportsValues?: boolean;
  /** Opens one connection and logs in. It must not be a pool, reconnect, or resend a statement. */
  connect(login: SqlLogin<Parameters>): Promise<SqlConnection>;
  /**
   * Statements for each new connection. They select read committed, and make the server end a
   * transaction that has been idle for 10 seconds, which frees the lock of a vanished client.
   * A dialect does that by itself, before these statements.
   */
  readonly session: readonly string[];
  /** An SQL expression that is true only on a server that accepts writes. */
  readonly isPrimary: string;
  /** The column type for any number of bytes, such as `LONGBLOB`. */
  readonly bytesType: string;
  /** The most bytes that one statement can carry as values. Default: no limit. */
  readonly maxEnvelopeBytes?: number;
  /** Values of an error's `code` or `errno`, by meaning. Any other error is `unavailable`. */
  readonly errors: {
    /** A table or the database does not exist. */
    readonly missing: readonly (string | number)[];
    /** Another session was faster: a duplicate key or table, or a deadlock. The SDK tries again. */
    readonly conflict: readonly (string | number)[];
    /** The login was refused, or the user lacks a right. */
    readonly denied: readonly (string | number)[];
    /** The disk is full. Default: none. */
    readonly full?: readonly (string | number)[];
  };
}

/** Where and how to log in. Its text is already decoded. */
export interface SqlLogin<Parameters extends object = object> {
  /**
   * Returns a socket that has started to connect to the server, over TCP or to `socketPath`. The
   * SDK destroys it when the connection ends. A client that cannot take one uses `host` and `port`.
   */
  readonly openSocket: () => Socket;
  /** A host name or an IP address, without brackets. */
  readonly host: string;
  /** The TCP port. */
  readonly port: number;
  /** The absolute path of a Unix socket, which replaces `host` and `port`. */
  readonly socketPath: string | undefined;
  /** The user's name. */
  readonly user: string;
  /** Empty if neither the address nor the environment has one. */
  readonly password: string;
  /** The database, which must exist. */
  readonly database: string;
  /**
   * Options for `tls.connect`, if the address asks for TLS. The client must then verify the
   * certificate and its name, and must fail if the server has no TLS.
   */
  readonly tls:
    | {
        /** The name or address that the certificate must have. It can differ from the host. */
        readonly host: string;
        /** Always true, whatever the environment says. */
        readonly rejectUnauthorized: true;
        /** The authorities to trust, as PEM text. Default: Node's. */
        readonly ca?: string;
        /** The client's certificate, as PEM text. Default: none. */
        readonly cert?: string;
        /** Its private key, as PEM text. */
        readonly key?: string;
      }
    | undefined;
  /** The values of {@link SqlSystem.parameters} that the address has. */
  readonly parameters: Partial<Parameters>;
  /** Aborted when the SDK ends this connection, which may be before the login has finished. */
  readonly signal: AbortSignal;
}

/** A value of a statement. Strings are ASCII, without quotes or backslashes. */
export type SqlValue = string | bigint | Buffer | null;

/** One session on the server. The SDK runs one statement at a time, and limits its duration. */
export interface SqlConnection {
  /**
   * Runs a statement, which has a `?` for each value. For a `SELECT`, returns an array with an
   * object for each row, keyed by column name. Other results are ignored. With `mysqlDialect`,
   * `SHOW` returns rows too. With `postgresDialect`, the placeholders are `$1`, `$2` and so on, and
   * the values must reach the server as parameters.
   */
  query(sql: string, values: SqlValue[]): Promise<unknown>;
  /** Logs out. It may be called during a statement. The SDK neither waits nor reports a failure. */
  close(): unknown;
}
