/** The child's side of `startChild`: loads the subject, finds the parent's store, and serves. */

import type { ChildProcess } from "node:child_process";
import { subscribe } from "node:diagnostics_channel";
import { Worker } from "node:worker_threads";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { errorLine } from "../../subject/error-line.ts";
import { loadSource } from "../../subject/load-subject.ts";
import { scratchAddressOf, type StorePlace } from "../../subject/store-place.ts";
import type { StoreContext, Subject } from "../../subject/subject.ts";
import { listenToParent, sendToParent } from "./channel.ts";
import type { FromChild, Refusal, Target, ToChild } from "./messages.ts";

/** The parent's store, as a child sees it. */
export interface ChildStore<Reply> {
  readonly subject: Subject;
  readonly context: StoreContext;
  readonly place: StorePlace;
  /** Opens a handle with the subject's `reopen`. */
  readonly open: () => Promise<StoreBackend>;
  /** Sends a message to the parent, synchronously. */
  readonly reply: (reply: Reply) => void;
}

/** A thread, because an engine that hangs on a damaged file blocks the event loop. */
const endWithParent = `
  const { workerData: parent } = require("node:worker_threads");
  setInterval(() => process.ppid === parent || process.kill(0, "SIGKILL"), 500);
`;

/** The processes that the subject has started, and that are still running. */
export const helpers: Set<number> = new Set();

let onHelpersChange = (): void => {};

/** Calls the listener whenever `helpers` changes. */
export function followHelpers(listener: () => void): void {
  onHelpersChange = listener;
}

/**
 * Call it once, in a module that `startChild` starts. The process runs until it is killed or its
 * parent is gone.
 *
 * @param serve Gets each request as it arrives, and declares its type. It must not reject.
 */
export function serveParent<Reply>(
  serve: (request: never, store: ChildStore<Reply>) => Promise<void>,
): void {
  const options = { eval: true, execArgv: [], env: {}, workerData: process.ppid };
  new Worker(endWithParent, options).unref();
  subscribe("child_process", (message) => noteHelper((message as HelperMessage).process));
  let store: ChildStore<Reply> | undefined;
  const prepare = async (target: Target): Promise<void> => {
    // An import that leaves a promise pending then ends the process.
    pipe.unref();
    const subject = await loadSource(target.source).catch((error: unknown) =>
      send({ type: "refused", refusal: { cause: "import", reason: errorLine(error) } }),
    );
    pipe.ref();
    if (subject === undefined) return;
    send({ type: "loaded" });
    const refusal = await refusalOf(subject, target);
    store = storeOf(subject, target);
    send(refusal === undefined ? { type: "ready" } : { type: "refused", refusal });
  };
  const pipe = listenToParent((message: ToChild<never>) => {
    if (message.type === "target") void prepare(message.target);
    else void serve(message.request, store as ChildStore<Reply>);
  });
  // 0 is this process's group, which `startChild` has created. On Windows it is the process.
  pipe.on("close", () => process.kill(0, "SIGKILL"));
}

interface HelperMessage {
  readonly process: ChildProcess;
}

function noteHelper(helper: ChildProcess): void {
  const report = (): void => {
    send({ type: "helpers", helpers: [...helpers] });
    onHelpersChange();
  };
  helper.once("spawn", () => {
    const { pid } = helper;
    if (pid === undefined) return;
    helpers.add(pid);
    helper.once("exit", () => {
      helpers.delete(pid);
      report();
    });
    report();
  });
}

function storeOf<Reply>(subject: Subject, { directory, seed, place }: Target): ChildStore<Reply> {
  const context = { directory, seed, step: () => {} };
  const open = async (): Promise<StoreBackend> => {
    if (subject.reopen === undefined) throw new Error("the subject has no reopen()");
    return await subject.reopen(context);
  };
  return { subject, context, place, open, reply: (reply) => send({ type: "reply", reply }) };
}

async function refusalOf(subject: Subject, target: Target): Promise<Refusal | undefined> {
  const { proof } = target;
  if ("scratchAddress" in proof) {
    if (scratchAddressOf(subject) === proof.scratchAddress) return undefined;
    const reason = "testing.scratch() returns another address there, or parse() another key";
    return { cause: "other-store", reason };
  }
  const { directory, ref, format } = proof.marker;
  try {
    const backend = await storeOf(subject, { ...target, directory }).open();
    try {
      await backend.get(ref, format);
    } finally {
      await backend.close();
    }
    return undefined;
  } catch (error) {
    // Only the parent has used this store, so a lock on it is a proof too.
    if (BackendError.is(error, "locked")) return undefined;
    const reason = BackendError.is(error, "not_found")
      ? "it does not see a resource that this process has written"
      : `it cannot read a resource that this process has written: ${errorLine(error)}`;
    return { cause: "other-store", reason };
  }
}

function send(message: FromChild<unknown>): void {
  sendToParent(message);
}
