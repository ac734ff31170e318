/** A slow reader gets a large burst of output, and a stalled one cannot use up the memory. */

import { Writable } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { untilRoom } from "../src/terminal/until-room.ts";

const mebibyte = Buffer.alloc(2 ** 20);

function stalledAfter(mebibytes: number) {
  const output = new Writable({ write: (_chunk, _encoding, done) => done() });
  output.cork();
  for (let count = 0; count < mebibytes; count++) output.write(mebibyte);
  const stop = new AbortController();
  const room = untilRoom(output, stop.signal).then(() => true);
  return { output, stop, hasRoom: () => Promise.race([room, setImmediate(false)]) };
}

test("a burst does not hold up the command", async () => {
  expect(await stalledAfter(500).hasRoom()).toBe(true);
});

test("past the limit, the command waits for the reader", async () => {
  const { output, hasRoom } = stalledAfter(600);
  expect(await hasRoom()).toBe(false);
  output.uncork();
  expect(await hasRoom()).toBe(true);
});

test("an interrupt ends the wait", async () => {
  const { stop, hasRoom } = stalledAfter(600);
  stop.abort();
  expect(await hasRoom()).toBe(true);
});
