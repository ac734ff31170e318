/** Which versions of etcd cause a warning. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { warnOfOldEtcd } from "../src/old-etcd.ts";

test.for([
  ["3.3.25", ["3.5.29"]],
  ["3.4.23", ["3.5.29"]],
  ["3.5.27", ["3.5.29"]],
  ["3.5.28", []],
  ["3.6.8", ["3.6.10"]],
  ["3.6.9", []],
  ["3.10.0", []],
  ["", []],
] as const)("etcd %j is told to update to %j", async ([version, advised]) => {
  const messages: string[] = [];
  const listener = ({ message }: Error): void => void messages.push(message);
  process.on("warning", listener);
  onTestFinished(() => void process.off("warning", listener));
  warnOfOldEtcd(version);
  await nextTurn();
  expect(messages).toEqual(advised.map((target) => expect.stringContaining(`to ${target} or`)));
});
