/** Nothing that rests on a lost history is sent to the server that has lost it. */

import { EventEmitter, on } from "node:events";
import { BackendError } from "@engenho/sdk";
import { beforeEach, expect, test } from "vitest";
import { commitKey } from "../../src/object-store/layout/keys.ts";
import { Gate } from "../backend/map-driver.ts";
import { body, failure, settle } from "../backend/support.ts";
import { finish, History, largeSnapshot, namesIn } from "./history.ts";

let history: History;
/** Leaves only the resource `kept`, at position 1. */
let rollBack: ReturnType<History["backUp"]>;
beforeEach(async () => {
  history = new History();
  await history.write("kept");
  rollBack = history.backUp();
  await history.write("lost");
});

/** Opens a handle, and returns a failover that it notices only by the end of its stream. */
async function openWatching() {
  const stream = new EventEmitter();
  const store = await history.open({ watch: (signal) => on(stream, "change", { signal }) });
  await settle();
  const failOver = async () => {
    await rollBack();
    stream.emit("error", new Error("the connection was reset"));
    await settle();
  };
  return { store, failOver };
}

test("a checkpoint is dropped if its handle has reloaded since it was planned", async () => {
  const store = await history.open();
  const reloaded = new Gate();
  history.after(/^list$/, () => reloaded.passed);
  // The first purge is due after twelve hours.
  await history.clock.move(12 * 3_600_000);
  await rollBack();
  await failure(namesIn(store));
  reloaded.open();
  await settle();
  expect(store.diagnostics()["checkpointError"]).toBeNull();
  expect(await history.storedNames()).toEqual(["kept"]);
});

test("a check is repeated if something fails while its answer is on its way", async () => {
  const { store, failOver } = await openWatching();
  history.fail(/create 3.commit/);
  history.after(/get 2.commit/, failOver);
  await failure(finish(history.clock, store.apply("native", body("new"))));
  expect(history.sent.filter((request) => request === "create 3.commit")).toHaveLength(1);
});

test("a check is repeated if something fails between its requests", async () => {
  const store = await history.open();
  history.fail(/list 3.part/, () => history.bucket.objects.delete(commitKey(2)));
  await failure(finish(history.clock, store.restore(largeSnapshot)));
  expect(history.sent).not.toContain("create 3.commit");
});

test("a check counts although its first attempt has failed", async () => {
  const store = await history.open();
  history.fail(/create 3.commit/);
  history.fail(/get 2.commit/);
  history.sent.length = 0;
  await store.apply("native", body("new"));
  expect(history.sent.lastIndexOf("create 3.commit")).toBe(3);
});

test("a write ends if no check is free of failures", async () => {
  const store = await history.open();
  for (let round = 0; round < 16; round++) {
    history.after(/get 2.commit/, () => {});
    history.fail(/list 3.part/);
  }
  const error = await failure(finish(history.clock, store.restore(largeSnapshot)));
  expect(error).toMatchObject({ code: "unavailable", outcome: "none" });
});

test("a refusal after a lost request leaves the outcome unknown", async () => {
  const store = await history.open();
  history.fail(/create 3.commit/);
  history.at(/create 3.commit/, () => Promise.reject(new BackendError("too_large", "refused")));
  expect((await failure(store.apply("native", body("new")))).outcome).toBe("unknown");
});

test("the parts of a refused commit stay while an earlier attempt may arrive", async () => {
  const store = await history.open();
  let deliver: (() => unknown) | undefined;
  history.at(/create 3.commit/, (send) => {
    deliver = send;
    throw new Error("the connection was reset");
  });
  history.at(/create 3.commit/, () => Promise.reject(new BackendError("no_space", "full")));
  await failure(store.restore(largeSnapshot));
  deliver?.();
  expect(await history.storedNames()).toEqual(["x", "y"]);
});

test("the parts of a refused commit are removed only when none is on its way", async () => {
  const store = await history.open();
  history.before(/create 3.part/, settle);
  history.giveUp(/create 3.part/);
  await failure(store.restore(largeSnapshot));
  await settle();
  expect(history.bucket.keys(/part/)).toEqual([]);
});

test("no commit rests on a part whose key holds other bytes", async () => {
  const store = await history.open();
  history.at(/create 3.part/, (send) => {
    send();
    history.bucket.objects.set(history.bucket.keys(/part/)[0] ?? "", new Uint8Array());
    return false;
  });
  await failure(store.restore(largeSnapshot));
  expect(await history.storedNames()).toEqual(["kept", "lost"]);
});

test("while only writes are refused, no pause separates a removal from its check", async () => {
  const store = await history.open({ purge: true });
  const loseCheckpoint = history.backUp();
  for (let attempt = 1; attempt < 4; attempt++) history.fail(/remove/);
  // No request is in flight at this failover, so none fails.
  history.fail(/remove/, () => history.clock.setTimeout(() => void loseCheckpoint(), 50));
  await Promise.allSettled([finish(history.clock, store.close())]);
  expect(await history.storedNames()).toEqual(["kept", "lost"]);
});

/** The request fails four times, and a read once. A failover follows the next check unseen. */
function refuseUntilFailover(request: RegExp): void {
  const failOver = history.backUp();
  history.fail(request);
  history.fail(/get|list/);
  for (let attempt = 2; attempt <= 4; attempt++) history.fail(request);
  history.after(/list/, () => history.clock.setTimeout(() => void failOver(), 50));
}

test("a failed read puts no pause between a removal and its check", async () => {
  const store = await history.open({ purge: true });
  refuseUntilFailover(/remove/);
  await Promise.allSettled([finish(history.clock, store.close())]);
  await history.clock.move(50);
  expect(await history.storedNames()).toEqual(["kept", "lost"]);
});

test("a failed read puts no pause between a commit and the check of its parts", async () => {
  const store = await history.open();
  refuseUntilFailover(/create 3.commit/);
  await Promise.allSettled([finish(history.clock, store.restore(largeSnapshot))]);
  await history.clock.move(50);
  expect(await history.storedNames()).toEqual(["kept", "lost"]);
});
