/** The suite's side of a second process that opens a store. */

import type { Child, ChildStarter } from "../../stores/children/start-child.ts";
import { withResultTimeout } from "../../stores/timing/result-timeout.ts";
import { fail } from "../assertions.ts";
import type { OpenerReply, OpenerStep, StepFailure } from "./opener-messages.ts";

/** How a step has ended. */
interface StepEnd {
  readonly failure?: StepFailure | undefined;
  /** Set if the process ended first. */
  readonly ending?: string;
}

/** Gets the file call at which a step has paused. */
type PauseListener = (call: string) => void;

export interface Opener {
  /** It never rejects, and has no time limit. */
  send(step: OpenerStep, onPause?: PauseListener): Promise<StepEnd>;
  /** Returns the step's failure, if any. Fails the check if the process ends or hangs. */
  attempt(
    step: OpenerStep,
    situation: string,
    onPause?: PauseListener,
  ): Promise<StepFailure | undefined>;
  /** Like `attempt`, but also fails the check if the step rejects. */
  run(step: OpenerStep, situation: string): Promise<void>;
  kill(): Promise<void>;
}

export async function startOpener(store: ChildStarter): Promise<Opener> {
  let onReply = (_reply: OpenerReply): void => {};
  const entry = new URL("./opener-child.ts", import.meta.url);
  const child: Child<OpenerStep> = await store.startChild(entry, {
    onReply: (reply: OpenerReply) => onReply(reply),
  });
  const ended = child.ended.then(({ description }): StepEnd => ({ ending: description }));

  function send(step: OpenerStep, onPause?: PauseListener): Promise<StepEnd> {
    const settled = Promise.withResolvers<StepEnd>();
    onReply = (reply) => {
      if (reply.type === "paused") onPause?.(reply.call);
      else settled.resolve({ failure: reply.failure });
    };
    child.send(step);
    return Promise.race([settled.promise, ended]);
  }

  async function attempt(
    step: OpenerStep,
    situation: string,
    onPause?: PauseListener,
  ): Promise<StepFailure | undefined> {
    const what = `${situation}, ${step.do} in a second process`;
    const sending = send(step, onPause);
    const { failure, ending } = await withResultTimeout(sending, `${what} did not settle`, 0.7);
    if (ending !== undefined) fail(`${what} failed: ${ending}`);
    return failure;
  }

  async function run(step: OpenerStep, situation: string): Promise<void> {
    const failure = await attempt(step, situation);
    if (failure !== undefined)
      fail(`${situation}, ${step.do} in a second process rejected with ${failure.error}`);
  }

  return { send, attempt, run, kill: () => child.stop() };
}
