/** A writer takes its commit back only while nothing depends on it. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { beforeEach, expect, test } from "vitest";
import { commitKey } from "../../src/object-store/layout/keys.ts";
import { body, failure, settle } from "../backend/support.ts";
import { History, namesIn } from "./history.ts";

let history: History;
/** Has the resource `a`, at position 1. */
let store: StoreBackend;
beforeEach(async () => {
  history = new History();
  await history.write("a");
  store = await history.open();
});

const lose = (position: number) => history.bucket.objects.delete(commitKey(position));

/** Returns the write of a handle whose commit 2 is lost. It creates a stray commit 3. */
async function staleWrite(): Promise<() => Promise<unknown>> {
  await history.write("lost");
  const stale = await history.open();
  lose(2);
  return () => failure(stale.apply("native", body("stray")));
}

test("a commit that cannot be confirmed has an unknown outcome", async () => {
  history.at(/list/, () => Promise.reject(new BackendError("too_large", "refused")));
  expect((await failure(store.apply("native", body("b")))).outcome).toBe("unknown");
});

test("the commit of a failed write stays once a reader has seen it", async () => {
  history.giveUp(/list/);
  await failure(store.apply("native", body("b")));
  expect(await namesIn(store)).toEqual(["a", "b"]);
  await history.write("c", "d");
  lose(3);
  await failure(namesIn(store));
  expect(history.bucket.keys()).toContain(commitKey(2));
});

test("a commit stays if another depends on it by way of a stray one", async () => {
  const writeStray = await staleWrite();
  history.after(/create 2.commit/, () => writeStray().then(() => history.write("c")));
  await store.apply("native", body("b"));
  expect(await history.storedNames()).toEqual(["a", "b", "c"]);
});

test("a stray commit is taken back if it has made another writer take back its own", async () => {
  const writeStray = await staleWrite();
  history.after(/create 2.commit/, writeStray);
  await failure(store.apply("native", body("b")));
  await settle();
  await writeStray();
  expect(await history.storedNames()).toEqual(["a"]);
});

test("a stray commit stays behind a gap once the log has gone on", async () => {
  const writeStray = await staleWrite();
  await history.write("b");
  await writeStray();
  await history.write("c");
  lose(2);
  const damaged = history.bucket.keys();
  await writeStray();
  expect(history.bucket.keys()).toEqual(damaged);
});

test("a handle that has passed a stray commit keeps its state", async () => {
  const writeStray = await staleWrite();
  await history.write("b");
  await writeStray();
  await namesIn(store);
  await history.clock.move(10_000);
  expect(await namesIn(store)).toEqual(["a", "b"]);
  expect(store.diagnostics().feed).not.toHaveProperty("rollbacks");
});

test("a handle that has passed a stray commit notices the loss of the one before it", async () => {
  const writeStray = await staleWrite();
  await history.write("b");
  await writeStray();
  await namesIn(store);
  lose(2);
  await history.clock.move(10_000);
  expect((await failure(namesIn(store))).code).toBe("corrupt");
});

test("no commit is sent into a gap that a reader has found meanwhile", async () => {
  history.after(/create 2.commit/, async () => {
    await history.write("c", "d", "e");
    lose(4);
    await failure(namesIn(store));
  });
  await Promise.allSettled([store.apply("native", body("b"))]);
  await settle();
  await failure(store.apply("native", body("f")));
  expect(history.sent).not.toContain("create 4.commit");
});

test("a write ends if it loses every race", async () => {
  for (let race = 0; race < 64; race++)
    history.before(/create.*commit/, () => {
      for (const key of history.bucket.keys(/waiting/)) history.bucket.objects.delete(key);
      return history.write(`n${race}`);
    });
  const error = await failure(store.apply("native", body("b")));
  expect(error).toMatchObject({ code: "unavailable", outcome: "none" });
});
