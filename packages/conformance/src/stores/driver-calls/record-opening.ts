/** Links the code that an author gives to the SDK with the store that is being opened. */

import { AsyncLocalStorage } from "node:async_hooks";
import type { Driver, PolledLog, StoreBackend } from "@engenho/sdk";
import type { ObjectStore } from "@engenho/sdk/object-store";
import type { SqlSystem } from "@engenho/sdk/sql";
import type { CallRecord } from "./call-record.ts";
import { HandleRecorder, type SendPage, type WriteMany } from "./handle-recorder.ts";

/** The SDK's hook. A registered symbol also works across copies of the SDK. */
const observerKey = Symbol.for("engenho.observeAuthor.v1");

type Observer = (role: string, code: unknown) => unknown;

interface Opening {
  readonly record: CallRecord;
  /** The recorder for the next driver. Its log and `writeMany` reach the SDK first. */
  recorder: HandleRecorder;
  drivers: number;
  isOver: boolean;
}

const openings = new AsyncLocalStorage<Opening>();
let isInstalled = false;

/**
 * Opens a handle, and records the calls of its driver. They can be compared with one map only if
 * every handle has exactly one driver, which is not so in a mix or a cluster.
 */
export function recordOpening(
  record: CallRecord,
  hook: string,
  open: () => Promise<StoreBackend>,
): Promise<StoreBackend> {
  install();
  if (hook === "rollBack") record.endComparison();
  const opening = { record, recorder: new HandleRecorder(record), drivers: 0, isOver: false };
  return record.follow(
    record.start(hook, {}),
    () => openings.run(opening, open),
    () => {
      opening.isOver = true;
      if (opening.drivers === 0) record.endComparison();
    },
  );
}

function install(): void {
  if (isInstalled) return;
  isInstalled = true;
  // Another copy of the suite may run in this process.
  const other = Reflect.get(globalThis, observerKey) as Observer | undefined;
  const value: Observer = (role, code) => {
    const opening = openings.getStore();
    return opening === undefined ? (other?.(role, code) ?? code) : observe(opening, role, code);
  };
  Object.defineProperty(globalThis, observerKey, { value, configurable: true });
}

function observe(opening: Opening, role: string, code: unknown): unknown {
  const { record, recorder } = opening;
  if (opening.isOver) record.endComparison();
  // The SDK refuses what is not an object or a function.
  if (opening.isOver || Object(code) !== code) return code;
  if (role === "log") return recorder.log(code as PolledLog);
  if (role === "writeMany") return recorder.writeMany(code as WriteMany);
  if (role === "polledChanges") return (recorder.polledChanges = code);
  if (role === "sql") return recorder.sql(code as SqlSystem);
  if (role === "pages") return recorder.pages(code as SendPage);
  // A later SDK may have more roles.
  if (role !== "driver" && role !== "objects") return code;
  opening.recorder = new HandleRecorder(record);
  if (++opening.drivers > 1) record.endsAt = 0;
  return role === "driver"
    ? recorder.driver(code as Driver)
    : recorder.objects(code as ObjectStore);
}
