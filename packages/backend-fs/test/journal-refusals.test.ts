/** What the caller of a failed append is told, and what the store holds afterwards. */

import { cpSync, mkdirSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { FileOperations } from "../src/file-operations.ts";
import { openFsBackend } from "../src/open-fs-backend.ts";
import { directOperations } from "./direct-operations.ts";
import {
  diskOver,
  failureOf,
  injected,
  makeDirectory,
  openOver,
  podManifest,
  podRef,
} from "./support.ts";

/** A store whose writes stay in the journal until it is closed. */
async function storeWith(names: readonly string[]) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const root = makeDirectory();
  const operations = { ...directOperations };
  const store = await openFsBackend({ root, journal: true }, diskOver(operations));
  onTestFinished(() => store.close());
  for (const name of names) await store.apply("yaml", podManifest(name));
  const failNext = (operation: keyof FileOperations, errno: string): void =>
    void vi.spyOn(operations, operation).mockRejectedValueOnce(injected(errno));
  return { root, store, operations, failNext };
}

/** The Pods that an open would find after a crash now. */
async function namesOnDisk(root: string): Promise<readonly string[]> {
  const copy = makeDirectory();
  cpSync(root, copy, { recursive: true });
  const store = await openOver(copy, directOperations);
  const { items } = await store.list("Pod", undefined, "yaml");
  return items.map(({ ref }) => ref.name);
}

describe.for([
  { append: "the first append of a segment", before: [] },
  { append: "a later append", before: ["earlier"] },
])("$append", ({ before }) => {
  test.for(["lengthOf", "writeAt"] as const)("leaves no trace if %s fails", async (operation) => {
    const { root, store, failNext } = await storeWith(before);
    failNext(operation, "EIO");
    expect((await failureOf(store.apply("yaml", podManifest("refused")))).outcome).toBe("none");
    await store.apply("yaml", podManifest("later"));
    await store.close();
    expect(await namesOnDisk(root)).toEqual([...before, "later"]);
  });

  test("is not replayed if it was refused for a blocked path", async () => {
    const { root, store } = await storeWith(before);
    const path = join(root, "Pod/default/refused.envelope");
    mkdirSync(path, { recursive: true });
    const failure = await failureOf(store.apply("yaml", podManifest("refused")));
    expect(failure).toMatchObject({ code: "conflict", outcome: "none" });
    rmdirSync(path);
    expect(await namesOnDisk(root)).toEqual(before);
  });

  test("fails the store if a partial record cannot be truncated", async () => {
    const { store, failNext } = await storeWith(before);
    failNext("writeAt", "ENOSPC");
    failNext("truncate", "EIO");
    expect((await failureOf(store.apply("yaml", podManifest("torn")))).outcome).toBe("unknown");
    expect(store.diagnostics().state).toBe("failed");
  });

  test("fails the store if the fsync of a new directory fails", async () => {
    const { root, store, operations } = await storeWith(before);
    operations.sync = async ({ path }) => {
      if (path === join(root, "ConfigMap")) throw injected("EIO");
    };
    const manifest = Buffer.from("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}");
    await failureOf(store.apply("yaml", manifest));
    expect(store.diagnostics().state).toBe("failed");
  });
});

test("nothing is appended if the store cannot check that the root is still its own", async () => {
  const { root, store, operations } = await storeWith(["earlier"]);
  operations.identify = () => Promise.reject(injected("EIO"));
  expect((await failureOf(store.apply("yaml", podManifest("refused")))).code).toBe("unavailable");
  expect(await namesOnDisk(root)).toEqual(["earlier"]);
});

test("a delete on a full disk is refused if the current segment would undo it", async () => {
  const { store, failNext } = await storeWith(["kept"]);
  failNext("writeAt", "ENOSPC");
  const failure = await failureOf(store.delete(podRef("kept")));
  expect(failure).toMatchObject({ code: "no_space", outcome: "none" });
});

test("a segment that got no header does not hide the writes after it", async () => {
  const { root, store, failNext } = await storeWith([]);
  failNext("write", "EIO");
  for (const name of ["refused", "refused-while-it-stays"]) {
    failNext("unlink", "EIO");
    await failureOf(store.apply("yaml", podManifest(name)));
  }
  await store.apply("yaml", podManifest("later"));
  expect(await namesOnDisk(root)).toEqual(["later"]);
});
