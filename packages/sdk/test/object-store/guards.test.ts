/** Nothing that rests on a lost history is sent to the server that has lost it. */

import { EventEmitter, on } from "node:events";
import { beforeEach, expect, test } from "vitest";
import { Gate } from "../backend/map-driver.ts";
import { body, failure, settle } from "../backend/support.ts";
import { commit, finish, History, namesIn } from "./history.ts";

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
  await commit(store, 30);
  await rollBack();
  await failure(namesIn(store));
  reloaded.open();
  await store.close();
  expect(await history.storedNames()).toEqual(["kept"]);
});

test("a check is repeated if something fails while its answer is on its way", async () => {
  const { store, failOver } = await openWatching();
  history.fail(/create 3.commit/);
  history.after(/get 2.commit/, failOver);
  await failure(finish(history.clock, store.apply("native", body("new"))));
  expect(history.sent.filter((request) => request === "create 3.commit")).toHaveLength(1);
});
