/** One of several processes on a shared store. It answers each list of steps with one result. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { type ChildStore, serveParent } from "../../stores/children/serve-parent.ts";
import { errorLine } from "../../subject/error-line.ts";
import { Fixtures } from "../fixtures/fixtures.ts";
import { counterName, type RaceReply, type Step } from "./messages.ts";

const maxOpens = 10;
const openPauseMs = 100;

let backend: StoreBackend;
let ownValue = 0;
/** The call that is running, for the message of its failure. */
let call = "";

serveParent<RaceReply>(async (steps: readonly Step[], store) => {
  const increments: number[] = [];
  try {
    for (const step of steps) {
      call = step.do;
      if (step.do === "open") backend = await open(store, step.directory, step.mayRetry);
      else if (step.do === "close") await backend.close();
      else increments.push(...(await write(store, step.ownName, step.attempts)));
    }
    store.reply({ type: "result", increments, ownValue });
  } catch (error) {
    const failure = { call, error: errorLine(error), isTimeout: BackendError.is(error, "timeout") };
    store.reply({ type: "result", increments, ownValue, failure });
  }
});

async function open(
  { subject, context }: ChildStore<RaceReply>,
  directory: string,
  mayRetry: boolean,
): Promise<StoreBackend> {
  for (let opens = 1; ; opens++) {
    try {
      return await (subject.reopen?.({ ...context, directory }) as Promise<StoreBackend>);
    } catch (error) {
      const isRetryable = mayRetry && BackendError.is(error) && error.retryable;
      if (!isRetryable || opens === maxOpens) throw error;
      await sleep(openPauseMs);
    }
  }
}

async function write(
  { subject, reply }: ChildStore<RaceReply>,
  ownName: string,
  attempts: number,
): Promise<readonly number[]> {
  const fixtures = new Fixtures(backend.capabilities, subject);
  const increments: number[] = [];
  for (let attempt = 0; attempt < attempts; attempt++) {
    const value = await increment(fixtures);
    if (value !== undefined) increments.push(value);
    call = "apply of a resource that no other process writes";
    const { format, body } = fixtures.manifest({ name: ownName, value: ownValue + 1 });
    await backend.apply(format, body);
    ownValue++;
    reply({ type: "progress" });
  }
  return increments;
}

/** Returns the new value, or undefined after a conflict. */
async function increment(fixtures: Fixtures): Promise<number | undefined> {
  call = "get";
  const found = await backend
    .get(fixtures.ref(counterName), fixtures.format)
    .catch((error: unknown) => unless("not_found", error));
  const value = found === undefined ? 1 : Number(fixtures.valueOf(found)) + 1;
  const { format, body } = fixtures.manifest({ name: counterName, value });
  call = "apply with ifRevision";
  const result = await backend
    .apply(format, body, { ifRevision: found?.revision ?? "absent" })
    .catch((error: unknown) => unless("conflict", error));
  return result === undefined ? undefined : value;
}

function unless(code: "not_found" | "conflict", error: unknown): undefined {
  if (!BackendError.is(error, code)) throw error;
}
