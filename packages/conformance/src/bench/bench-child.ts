/**
 * The process that measures one store. It holds no other, and the suite records none of its calls,
 * so time and memory are the backend's own.
 */

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { BackendError } from "@engenho/sdk";
import { otherRuntime, withThrowPlace } from "@engenho/sdk/internal";
import { errorsBehind } from "../run/findings.ts";
import { serveParent } from "../stores/children/serve-parent.ts";
import { errorLine } from "../subject/error-line.ts";
import { measureStore } from "./measure-store.ts";
import type { BenchReply, BenchRequest, Progress } from "./messages.ts";

/** A message for each call would slow a fast store down. */
const progressMs = 100;

/** Only Node has the collections that `settledMemory` needs. */
const measuresMemory = otherRuntime === undefined;
if (measuresMemory) {
  setFlagsFromString("--expose-gc");
  globalThis.gc = runInNewContext("gc") as NodeJS.GCFunction;
}

const stopping = new AbortController();

serveParent<BenchReply>(async (request: BenchRequest, { subject, reply }) => {
  if (request.type === "stop") return stopping.abort();
  let last = { step: "", timeMs: 0 };
  const onProgress = (progress: Progress): void => {
    stopping.signal.throwIfAborted();
    const timeMs = performance.now();
    if (progress.step === last.step && timeMs - last.timeMs < progressMs) return;
    last = { step: progress.step, timeMs };
    reply({ type: "progress", progress });
  };
  try {
    // It loads and compiles the code, which would otherwise count as the store's time and memory.
    await measureStore({
      subject,
      stores: request.warmUp,
      measuresMemory: false,
      budgetMs: 100,
      onProgress: ({ step }) => onProgress({ step: `warm-up, ${step}` }),
    });
    const figures = await measureStore({
      subject,
      stores: request.measured,
      measuresMemory,
      budgetMs: 1_000,
      onProgress,
    });
    reply({ type: "figures", figures });
  } catch (error) {
    const line = withThrowPlace(errorLine(error), error);
    const message = BackendError.is(error) ? `${last.step}: ${line}` : line;
    const errors = errorsBehind({ error, message }, []);
    reply({ type: "failure", failure: { message, errors } });
  }
});
