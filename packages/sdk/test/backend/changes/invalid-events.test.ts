/** Invalid data from a driver has no effect and produces a message that describes it. */

import type { FeedEvent, Revision, StoreChange } from "@engenho/sdk";
import { expect, test } from "vitest";
import { body, failure, open, ref } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { yielding, until } from "./support.ts";

const put = (name: string, revision = `r-${name}`): StoreChange => ({
  type: "put",
  entry: { ref: ref(name), envelope: body(name), revision: revision as Revision },
});
const changes = (position: unknown, ...received: StoreChange[]): FeedEvent => ({
  type: "changes",
  position: position as bigint,
  changes: received,
});

test.each<[string, FeedEvent[], string[], RegExp]>([
  [
    "two events of one position",
    [changes(1n, put("a")), changes(1n, put("b"))],
    ["a"],
    /1 after.* 1/,
  ],
  [
    "a position that goes back",
    [changes(3n, put("a")), changes(2n, put("b"))],
    ["a"],
    /2 after.* 3/,
  ],
  ["no position", [changes(undefined, put("a"))], [], /must provide a position as a bigint/],
  ["a position of another type", [changes(1, put("a"))], [], /bigint, not a number/],
  [
    "an entry without a revision",
    [changes(1n, put("a"), put("b", ""))],
    [],
    /Job default\/b without a revision/,
  ],
  [
    "a change of no type",
    [changes(1n, put("a"), { type: "puts" } as never)],
    [],
    /malformed change/,
  ],
  ["an event of no type", [{ type: "change" } as never], [], /neither changes nor a gap/],
])("%s", async (_, events, shown, message) => {
  const driver = new SystemDriver(new SharedSystem(), { hasSync: false });
  driver.changes = async (__, signal) => yielding(events, signal);
  await using backend = await open(driver);
  const error = backend.watch("Job", undefined, "native").then(async (watch) => {
    for await (const event of watch) expect(event.type).not.toBe("reset");
  });
  expect((await failure(error)).reason).toMatch(message);
  await until(() => backend.resourceCount() === shown.length);
  expect(await failure(backend.get(ref("b"), "native"))).toMatchObject({ code: "unavailable" });
});

test.each(["sync", "put", "remove"] as const)("%s without a bigint", async (method) => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  if (method === "sync") driver.sync = async () => 1 as never;
  else driver[method] = async () => ({ position: "1" }) as never;
  const call = {
    sync: () => backend.list("Job", undefined, "native"),
    put: () => backend.apply("native", body("b")),
    remove: () => backend.delete(ref("a")),
  }[method]();
  const error = await failure(call);
  expect([error.code, error.reason]).toEqual([
    "internal",
    expect.stringMatching(`driver.${method} must provide a position as a bigint, not a`),
  ]);
});

test("a previous position that is not lower is rejected", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  driver.put = async () => ({ position: 1n, previous: 1n, revision: "s-1" as Revision });
  const { code, reason } = await failure(backend.apply("native", body("a")));
  expect([code, reason]).toEqual([
    "internal",
    "test: apply Job default/a: driver.put returned previous 1, which must be lower than position 1",
  ]);
});
