/** Records a SQL plugin's `connect` and `query`. It keeps nothing of a login, and no value. */

import { types } from "node:util";
import type { SqlSystem } from "@engenho/sdk/sql";
import { type CallRecord, tick } from "./call-record.ts";
import type { DriverCall, Handle, Statement } from "./driver-call.ts";
import { intercept } from "./intercept.ts";

/** These calls are only shown, and never compared, so old ones can go. */
const keptCalls = 2_000;
const keptCharacters = 200;

export function recordSql(system: SqlSystem, record: CallRecord, handle: Handle): SqlSystem {
  const calls: DriverCall[] = (handle.sqlCalls = []);

  async function follow<T>(method: string, invoke: () => T, statement?: Statement): Promise<T> {
    const call: DriverCall = {
      method,
      handle,
      start: tick(),
      end: Infinity,
      startedMs: performance.now(),
      ...(statement && { statement }),
    };
    if (calls.push(call) > 2 * keptCalls) calls.splice(0, keptCalls);
    record.runningSql.add(call);
    try {
      return await invoke();
    } catch (error) {
      call.thrown = { error };
      throw error;
    } finally {
      call.end = tick();
      record.runningSql.delete(call);
    }
  }

  return intercept(system, {
    async connect(connect, _login) {
      const connection = await follow("connect", connect);
      // The SDK refuses what is not an object.
      if (Object(connection) !== connection) return connection;
      return intercept(connection, {
        async query(query, sql, values) {
          const statement = {
            // An author's own statement may have a secret in any syntax.
            sql: system.session.includes(sql)
              ? `${/\w*/.exec(sql.trim())?.[0]} …`
              : withoutLiterals(sql),
            values: describeValues(values),
            hasBytes: values.some(types.isUint8Array),
          };
          const result = await follow("query", query, statement);
          if (Array.isArray(result)) noteRows(statement, result);
          return result;
        },
      });
    },
  });
}

/** A literal may be a manifest. */
function withoutLiterals(sql: string): string {
  const start = sql.slice(0, 4 * keptCharacters).replaceAll(/'[^']*'?|"[^"]*"?|\w{32,}/g, "…");
  const line = start.replaceAll(/\s+/g, " ").trim();
  // Copied, because a slice would keep a statement of megabytes in memory.
  const kept = Buffer.from(line.slice(0, keptCharacters)).toString();
  return line.length > keptCharacters ? `${kept}…` : kept;
}

function describeValues(values: readonly unknown[]): string {
  if (values.length === 0) return "";
  return [counted(values.length, "value"), ...describeBytes(values)].join(", with ");
}

function noteRows(statement: Statement, rows: readonly unknown[]): void {
  const bytes = describeBytes(rows.flatMap((row): unknown[] => Object.values(row ?? {})));
  statement.rows = [counted(rows.length, "row"), ...bytes].join(", with ");
  statement.hasBytes ||= bytes.length > 0;
}

function describeBytes(values: readonly unknown[]): string[] {
  const buffers = values.filter(types.isUint8Array);
  const size = buffers.reduce((sum, { length }) => sum + length, 0);
  return buffers.length === 0 ? [] : [`${counted(buffers.length, "Buffer")} of ${size} bytes`];
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
