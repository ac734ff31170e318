/** A Driver whose methods are requests to a program. */

import type { Driver, Position, Written } from "../backend/index.ts";
import { observed } from "../backend/observed.ts";
import type { LiveState } from "../contract/index.ts";
import { changePoller } from "./change-poller.ts";
import type { Connection } from "./connection.ts";
import { missing, optionalField } from "./fields.ts";
import type { JsonObject } from "./message-reader.ts";
import { loadPages, replaceInPages } from "./paging.ts";
import { decodePosition, decodeWritten, encodeEntry, encodeReference } from "./wire.ts";

export interface DriverSettings {
  /** The optional methods that the program has named. */
  readonly methods: ReadonlySet<string>;
  readonly pollMs: number;
  readonly firstPageSize: number;
  readonly pid: number;
}

export function programDriver(
  connection: Connection,
  { methods, pollMs, firstPageSize, pid }: DriverSettings,
): Driver {
  const isShared = methods.has("changes");
  const poller = changePoller(connection, pollMs);
  connection.onChanged = () => poller.wake();

  /**
   * The SDK waits for the stream to reach every position that it is given, so each one triggers a
   * poll.
   */
  function parsePosition(result: JsonObject): Position {
    poller.wake();
    return decodePosition(result, "position") ?? missing("position");
  }

  function parseWritten(result: JsonObject): Written {
    if (isShared) parsePosition(result);
    return decodeWritten(result);
  }

  const pages = { request: observed("pages", connection.request.bind(connection)) };
  const driver: Driver = {
    failureSignal: connection.failed,
    load: () => loadPages(pages, firstPageSize, isShared),
    put: (entry, expected) =>
      connection.request("put", { ...encodeEntry(entry), expected }, parseWritten),
    remove: (ref, expected) =>
      connection.request("remove", { ...encodeReference(ref), expected }, parseWritten),
    close: () => connection.close(),
    diagnostics: () => ({ pid }),
  };
  if (isShared) driver.changes = async (from, signal) => poller.follow(from, signal);
  if (methods.has("sync")) driver.sync = () => connection.request("sync", {}, parsePosition);
  if (methods.has("replaceAll")) {
    driver.replaceAll = (entries) => replaceInPages(pages, entries, firstPageSize, parseWritten);
  }
  if (methods.has("check"))
    driver.check = (entry) => connection.request("check", encodeEntry(entry), () => {});
  if (methods.has("live"))
    driver.live = (ref) => connection.request("live", encodeReference(ref), parseLive);
  return driver;
}

function parseLive(result: JsonObject): Omit<LiveState, "ref"> | undefined {
  const state = optionalField(result, "state", "object");
  if (state === undefined) return undefined;
  return {
    ready: optionalField(state, "ready", "boolean") ?? null,
    reason: optionalField(state, "reason", "string") ?? null,
    object: optionalField(state, "object", "object") ?? {},
  };
}
