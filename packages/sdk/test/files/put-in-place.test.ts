/** The order of disk operations, and the state after a failure or crash at each step. */

import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { type FileCalls, putInPlace, removeDurably } from "../../src/files/put-in-place.ts";
import { type Fault, ObservedCalls } from "./observed-calls.ts";
import { makeDirectory } from "../sealed/support.ts";

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Replaces a file, or creates one two directories down, in a scratch directory. */
async function replaceIn(how: "over a file" | "in a new directory", fault?: Fault) {
  const directory = makeDirectory();
  const path = join(directory, how === "over a file" ? "file" : "new/deep/file");
  if (how === "over a file") writeFileSync(path, "old", { mode: 0o640 });
  const observed = new ObservedCalls(directory, fault);
  const failure = await putInPlace(path, bytes("new"), {}, observed.calls).then(
    () => undefined,
    (error: unknown) => error,
  );
  const { steps } = observed;
  return { directory, path, steps, failure };
}

const codeOf = { EIO: "unavailable", ENOSPC: "no_space", EACCES: "permission_denied" } as const;

const hasCode = (code: string): unknown => expect.objectContaining({ code });

/** Filters out the read-only steps. */
function changes(steps: readonly string[]): string[] {
  return steps.filter((step) => !/^(look|open (?!temporary)|close)/.test(step));
}

test("over a file: syncs the content before the rename, and the directory before it resolves", async () => {
  expect(changes((await replaceIn("over a file")).steps)).toEqual([
    "open temporary",
    "write temporary",
    "chown temporary",
    "chmod temporary",
    "sync temporary",
    "rename temporary → file",
    "sync .",
  ]);
});

test("in a new directory: each directory is durable in its parent first", async () => {
  expect(changes((await replaceIn("in a new directory")).steps)).toEqual([
    "mkdir new",
    "sync .",
    "mkdir new/deep",
    "sync new",
    "open temporary",
    "write temporary",
    "sync temporary",
    "rename temporary → new/deep/file",
    "sync new/deep",
  ]);
});

test.each(["EPERM", "EACCES", "EINVAL", "ENOSYS", "ENOTSUP"])(
  "a file is replaced even if its owner cannot be copied (%s)",
  async (code) => {
    const path = join(makeDirectory(), "file");
    writeFileSync(path, "old");
    const { calls } = new ObservedCalls(path);
    const chown = (): Promise<never> => Promise.reject(Object.assign(new Error(code), { code }));
    const open: FileCalls["open"] = async (...call) => ({ ...(await calls.open(...call)), chown });
    await putInPlace(path, bytes("new"), {}, { ...calls, open });
    expect(found(path)).toBe("new");
  },
);

const found = (path: string): string | undefined =>
  existsSync(path) ? readFileSync(path, "utf8") : undefined;

const temporaries = (directory: string): string[] =>
  readdirSync(directory, { recursive: true, encoding: "utf8" }).filter((path) =>
    path.includes(".tmp"),
  );

describe.each([
  ["over a file" as const, "old"],
  ["in a new directory" as const, undefined],
])("%s", (how, old) => {
  test("a crash at any step leaves the complete old or new file", async () => {
    const { steps } = await replaceIn(how);
    const states = new Set<string | undefined>();
    for (const [at, step] of steps.entries()) {
      const { path, failure } = await replaceIn(how, { at, die: true });
      const isLast = at === steps.length - 1; // the directory's close
      expect(failure === undefined, step).toBe(isLast);
      expect([old, "new"], step).toContain(found(path));
      states.add(found(path));
    }
    expect(states).toEqual(new Set([old, "new"]));
  });

  test.each(["EIO", "ENOSPC", "EACCES"] as const)(
    "%s at any step is reported with the right outcome and leaves no temporary file",
    async (errno) => {
      const { steps } = await replaceIn(how);
      for (const [at, step] of steps.entries()) {
        const { directory, path, failure } = await replaceIn(how, { at, errno });
        expect(temporaries(directory), step).toEqual([]);
        // Nothing is written through a directory handle, so a failure to close it is ignored.
        const isHarmless =
          (step.startsWith("close") && step !== "close temporary") ||
          (step === "chown temporary" && errno === "EACCES");
        const isAfter = at > steps.findIndex((each) => each.startsWith("rename"));
        const received = { outcome: isAfter ? "unknown" : "none", code: codeOf[errno] };
        const expected = expect.objectContaining({ ...received, cause: hasCode(errno) });
        expect(failure, step).toEqual(isHarmless ? undefined : expected);
        expect(found(path), step).toBe(isHarmless || isAfter ? "new" : old);
      }
    },
  );
});

describe("a removal", () => {
  /** Removes a file that may or may not exist. */
  async function removeIn(isThere: boolean, fault?: Fault) {
    const directory = makeDirectory();
    const path = join(directory, "file");
    if (isThere) writeFileSync(path, "old");
    const observed = new ObservedCalls(directory, fault);
    const result: unknown = await removeDurably(path, observed.calls).catch(
      (error: unknown) => error,
    );
    return { path, steps: observed.steps, result };
  }

  test.each([true, false])(
    "is durable before it resolves, even if the file did not exist (%s)",
    async (isThere) => {
      const { path, steps, result } = await removeIn(isThere);
      expect(result).toBe(isThere);
      expect(changes(steps)).toEqual(["unlink file", "sync ."]);
      expect(found(path)).toBeUndefined();
    },
  );

  test("that fails reports whether the file still exists", async () => {
    const { steps } = await removeIn(true);
    const outcomes = new Set<string>();
    for (const [at, step] of steps.entries()) {
      const { path, result } = await removeIn(true, { at, errno: "EIO" });
      const outcome = found(path) === undefined ? "unknown" : "none";
      const expected = expect.objectContaining({ code: "unavailable", outcome });
      expect(result, step).toEqual(step === "close ." ? true : expected);
      outcomes.add(outcome);
    }
    expect(outcomes).toEqual(new Set(["none", "unknown"]));
  });

  test.each([
    ["ETIMEDOUT", "unknown"],
    ["EACCES", "none"],
  ])(
    "that fails (%s) when the file cannot be checked has the outcome %s",
    async (code, outcome) => {
      const path = join(makeDirectory(), "file");
      writeFileSync(path, "old");
      const { calls } = new ObservedCalls(path);
      const first = Object.assign(new Error("the first"), { code });
      const failing: FileCalls = {
        ...calls,
        async unlink(target) {
          if (outcome === "unknown") await calls.unlink(target);
          throw first;
        },
        lstat: (target) =>
          target === path ? Promise.reject(new Error("later")) : calls.lstat(target),
      };
      await expect(removeDurably(path, failing)).rejects.toMatchObject({ outcome, cause: first });
    },
  );
});
