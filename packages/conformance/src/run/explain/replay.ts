/** Repeats a record's writes on a new store, without any fault. */

import { aborted } from "node:util";
import { type Capabilities, decodeEnvelope, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { formatsOf } from "../../checks/fixtures/kind-capabilities.ts";
import { auditOf } from "../../checks/scenarios/steps/driver-audit.ts";
import type { CheckSettings } from "../../stores/check-settings.ts";
import type { CallRecord } from "../../stores/driver-calls/call-record.ts";
import { type DriverCall, overlaps } from "../../stores/driver-calls/driver-call.ts";
import { forgetHandles } from "../../stores/leaks/handle-tracker.ts";
import { createScope, runInScope } from "../../stores/leaks/requirement-scope.ts";
import { OpenStores } from "../../stores/open-stores.ts";
import { CallLog } from "../../stores/timing/call-log.ts";
import { settleWithin } from "../../stores/timing/deadline.ts";
import type { Subject } from "../../subject/subject.ts";
import { crashHooks } from "./model.ts";

/** How long each `close` and `cleanup` of a replay may hang. */
const closingMs = 10_000;

/** Where to replay. */
export interface ReplayTarget {
  readonly prepared: { readonly subject: Subject; readonly capabilities: Capabilities };
  readonly settings: CheckSettings;
  /** The requirement that failed. */
  readonly id: string;
}

export interface Replayed {
  readonly record: CallRecord | undefined;
  /** Whether every step and the final read succeeded. */
  readonly isComplete: boolean;
  /** Whether its store was closed and removed. */
  readonly isClean: boolean;
}

/** Which writes and reopens to repeat. */
export interface Plan {
  readonly steps: readonly DriverCall[];
  /** Whether writes that overlapped start together again. */
  readonly isConcurrent: boolean;
}

/** The SDK chooses the keys of objects, and the record does not keep large envelopes. */
export function canReplay({ written = [] }: DriverCall): boolean {
  return written.every(({ ref, content }) => ref && (content === undefined || content.bytes));
}

/** The writes and reopens of a history. A crash counts as a reopen. */
export function stepsOf(history: readonly DriverCall[]): DriverCall[] {
  const writes = history.filter(({ handle, written }) => handle && written);
  const lastWrite = writes.at(-1)?.start ?? 0;
  return history.filter(({ method, handle, written, start }) =>
    handle ? written : (method === "reopen" || crashHooks.has(method)) && start < lastWrite,
  );
}

/** Never rejects. Its scope stays open, so that no error or leak of it counts against the run. */
export async function replay(
  { prepared, settings, id }: ReplayTarget,
  plan: Plan,
  limitMs: number,
  signal: AbortSignal,
): Promise<Replayed> {
  const scope = createScope(id, settings);
  const calls = new CallLog();
  const stores = new OpenStores(prepared.subject, { ...settings, keep: false }, { calls });
  const boundMs = Math.min(settings.timeoutMs, closingMs);
  return await runInScope(scope, async () => {
    const running = runSteps(prepared, stores, plan).catch(() => false);
    const ending = await settleWithin(Promise.race([running, aborted(signal, scope)]), limitMs);
    const record = calls.history.position.store?.driverCalls;
    record?.endComparison();
    await stores.stopOpening(boundMs);
    const { problems, late } = await stores.close(boundMs);
    const isClean = [...problems, ...late, ...(await stores.remove())].length === 0;
    forgetHandles(scope);
    return { record, isComplete: ending === true, isClean };
  });
}

async function runSteps(
  { capabilities, subject }: ReplayTarget["prepared"],
  stores: OpenStores,
  { steps, isConcurrent }: Plan,
): Promise<boolean> {
  const store = await stores.openFresh();
  const canReopen = capabilities.durability !== "none" && subject.reopen !== undefined;
  // A handle need not read its own writes back from the log.
  const isShared = capabilities.sharing === "shared" && subject.reopen !== undefined;
  const follower = isShared ? await store.openAgain() : undefined;
  let running: Promise<boolean>[] = [];
  let isComplete = canReopen;
  for (const [index, step] of steps.entries()) {
    if (step.written !== undefined)
      running.push(
        write(store.backend, step).then(
          () => true,
          () => false,
        ),
      );
    else if (canReopen) await store.reopen();
    const next = steps[index + 1];
    if (isConcurrent && next?.written !== undefined && overlaps(step, next)) continue;
    if ((await Promise.all(running)).includes(false)) isComplete = false;
    running = [];
  }
  const refs = steps.flatMap(({ written = [] }) => written.flatMap(({ ref }) => ref ?? []));
  if (refs[0] !== undefined) await follower?.get(refs[0], "native").catch(() => {});
  if (canReopen || isShared) await store.reopen();
  else await auditOf(store.backend)?.(refs);
  return isComplete;
}

async function write(backend: StoreBackend, { method, written = [] }: DriverCall): Promise<void> {
  const entries = written.flatMap(({ ref, content }) =>
    ref === undefined ? [] : [{ ref, envelope: content?.bytes ?? new Uint8Array() }],
  );
  if (method === "replaceAll") return await backend.restore(encodeSnapshot(entries));
  for (const { ref, envelope } of entries) {
    if (method === "remove") {
      // Its put may have been left out. Any other error is in the record.
      await backend.delete(ref).catch(() => {});
    } else if (formatsOf(backend.capabilities, ref.kind).includes("native")) {
      await backend.apply("native", envelope);
    } else {
      const { format = "yaml", payload } = decodeEnvelope(envelope);
      await backend.apply(format, payload);
    }
  }
}
