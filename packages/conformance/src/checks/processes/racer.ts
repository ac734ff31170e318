/** The suite's side of a process that races with others on a shared store. */

import type { Child, ChildStarter } from "../../stores/children/start-child.ts";
import { hitLimit, recoveryTimeoutMs } from "../../stores/timing/result-timeout.ts";
import { fail } from "../assertions.ts";
import type { RaceReply, Step, StepsResult } from "./messages.ts";

export interface Racer {
  /** Fails the check if a call rejects with anything but `conflict`, or if the process ends. */
  run(steps: readonly Step[], situation: string): Promise<StepsResult>;
  stop(): Promise<void>;
}

export async function startRacer(store: ChildStarter): Promise<Racer> {
  let onResult = (_result: StepsResult): void => {};
  const entry = new URL("./racer-child.ts", import.meta.url);
  const child: Child<readonly Step[]> = await store.startChild(entry, {
    onReply: (reply: RaceReply) => {
      if (reply.type === "result") onResult(reply);
    },
  });

  async function run(steps: readonly Step[], situation: string): Promise<StepsResult> {
    const answered = new Promise<StepsResult>((resolve) => (onResult = resolve));
    child.send(steps);
    const result = await Promise.race([answered, child.ended]);
    if ("description" in result) fail(`while ${situation}, ${result.description}`);
    const { failure } = result;
    if (failure === undefined) return result;
    const message = `while ${situation}, ${failure.call} rejected with ${failure.error}`;
    return failure.isTimeout ? hitLimit(message, recoveryTimeoutMs()) : fail(message);
  }

  return { run, stop: () => child.stop() };
}
