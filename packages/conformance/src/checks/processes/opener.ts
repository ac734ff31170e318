/** The suite's side of a second process on an exclusive store. */

import type { Child, ChildStarter } from "../../stores/children/start-child.ts";
import { withResultTimeout } from "../../stores/timing/result-timeout.ts";
import { fail } from "../assertions.ts";
import type { OpenerReply, OpenerStep } from "./opener-messages.ts";

export interface Opener {
  /** Returns the step's failure, if any. Fails the check if the process ends or hangs. */
  attempt(step: OpenerStep, situation: string): Promise<OpenerReply["failure"]>;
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

  async function attempt(step: OpenerStep, situation: string): Promise<OpenerReply["failure"]> {
    const answered = new Promise<OpenerReply>((resolve) => (onReply = resolve));
    child.send(step);
    const what = `${situation}, ${step.do} in a second process`;
    const settled = Promise.race([answered, child.ended]);
    const result = await withResultTimeout(settled, `${what} did not settle`, 0.7);
    if ("description" in result) fail(`${what} failed: ${result.description}`);
    return result.failure;
  }

  async function run(step: OpenerStep, situation: string): Promise<void> {
    const failure = await attempt(step, situation);
    if (failure !== undefined)
      fail(`${situation}, ${step.do} in a second process rejected with ${failure.error}`);
  }

  return { attempt, run, kill: () => child.stop() };
}
