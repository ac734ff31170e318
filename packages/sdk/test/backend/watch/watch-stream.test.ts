/** A WatchStream in isolation, with a source that the test can block. */

import type { Cursor } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { TimeSlices } from "../../../src/backend/async/time-slices.ts";
import { type WatchSource, WatchStream } from "../../../src/backend/watch/watch-stream.ts";
import { settle } from "../support.ts";

test("close ends a call of next that waits for a replay when the store has failed", async () => {
  const source: WatchSource = {
    view: () => new Promise(() => {}),
    slices: TimeSlices.of(new ManualClock()),
    cursor: "1" as Cursor,
    replayCursor: "1" as Cursor,
    render: () => expect.unreachable(),
    closed: () => {},
  };
  const scope = { kind: "Job", namespace: undefined, format: "native", bufferLimit: 1 };
  const watch = new WatchStream(source, scope, undefined);
  let step: unknown;
  void watch[Symbol.asyncIterator]()
    .next()
    .then((answer) => (step = answer));
  watch.end(new Error("the store has failed"));
  await watch.close();
  await settle();
  expect(step).toEqual({ done: true, value: undefined });
});
