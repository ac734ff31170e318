/** Replacing and removing files on a real disk: modes, owners and failures. */

import { execFile } from "node:child_process";
import {
  chmodSync,
  chownSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { removeFile, replaceFile } from "@engenho/sdk/files";
import { fileError } from "@engenho/sdk/internal";
import { describe, expect, test } from "vitest";
import { makeDirectory } from "../sealed/support.ts";

const run = promisify(execFile);
const isRoot = process.getuid?.() === 0;
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

test("creates a file and its directories, replaces it and removes it", async () => {
  const directory = makeDirectory();
  const path = join(directory, "new/deep/record");
  for (const text of ["one", "two"]) {
    await replaceFile(path, bytes(text));
    expect(readFileSync(path, "utf8")).toBe(text);
  }
  expect(readdirSync(join(directory, "new/deep"))).toEqual(["record"]);
  expect(await removeFile(path)).toBe(true);
  expect(await removeFile(path)).toBe(false);
  expect(await removeFile(join(directory, "other/record"))).toBe(false);
  expect(readdirSync(join(directory, "new/deep"))).toEqual([]);
});

describe("permissions", () => {
  test("default to 0600 for a new file and are kept on replacement, unless mode is set", async () => {
    const path = join(makeDirectory(), "record");
    const modeAfter = async (mode?: number): Promise<number> => {
      await replaceFile(path, bytes(""), mode === undefined ? {} : { mode });
      return statSync(path).mode & 0o777;
    };
    expect(await modeAfter()).toBe(0o600);
    chmodSync(path, 0o664);
    expect(await modeAfter()).toBe(0o664);
    expect(await modeAfter(0o640)).toBe(0o640);
    expect(await modeAfter(0o600)).toBe(0o600);
  });

  test.runIf(isRoot)("and owner are kept if this user may change ownership", async () => {
    const path = join(makeDirectory(), "record");
    writeFileSync(path, "old");
    chownSync(path, 65_534, 65_533);
    await replaceFile(path, bytes("new"));
    expect(statSync(path)).toMatchObject({ uid: 65_534, gid: 65_533 });
  });
});

test("a symbolic link is replaced or removed without touching its target", async () => {
  const directory = makeDirectory();
  const [path, other] = [join(directory, "record"), join(directory, "other")];
  writeFileSync(other, "other");
  symlinkSync(other, path);
  await replaceFile(path, bytes("new"));
  expect(() => readlinkSync(path)).toThrow("EINVAL");
  symlinkSync(other, join(directory, "link"));
  expect(await removeFile(join(directory, "link"))).toBe(true);
  expect(readFileSync(other, "utf8")).toBe("other");
});

test("a directory at the path is a conflict and is left alone", async () => {
  const directory = makeDirectory();
  const path = join(directory, "record");
  mkdirSync(path);
  const expected = { code: "conflict", outcome: "none", reason: expect.stringContaining(path) };
  await expect(replaceFile(path, bytes("new"))).rejects.toMatchObject(expected);
  await expect(removeFile(path)).rejects.toMatchObject(expected);
  expect(readdirSync(directory)).toEqual(["record"]);
});

test("a file where a directory should be is a conflict", async () => {
  const path = join(makeDirectory(), "file");
  writeFileSync(path, "old");
  const expected = { code: "conflict", outcome: "none" };
  await expect(replaceFile(join(path, "record"), bytes("new"))).rejects.toMatchObject(expected);
  expect(readFileSync(path, "utf8")).toBe("old");
});

test("a full or read-only disk is reported and leaves the old file", async ({ skip }) => {
  // The mounts are private to these processes and disappear with them.
  const script = `
    mount -t tmpfs -o size=64k tmpfs "$1"; echo old >"$1/record"
    "$2" --conditions=@engenho/source "$3" "$1/record" 100000
    mount -o remount,ro "$1"
    "$2" --conditions=@engenho/source "$3" "$1/record" 1
    cat "$1/record"; ls -A "$1"`;
  const child = fileURLToPath(new URL("./replacing-child.ts", import.meta.url));
  const isAllowed = await run("unshare", ["--mount", "true"]).then(
    () => true,
    () => false,
  );
  skip(!isAllowed && process.env["CI"] !== "true", "this user may not mount anything");
  const directory = makeDirectory();
  const command = ["--mount", "sh", "-euc", script, "sh", directory, process.execPath, child];
  const { stdout } = await run("unshare", command);
  const [full, readOnly, ...left] = stdout.trim().split("\n");
  expect(JSON.parse(full ?? "")).toEqual({
    code: "no_space",
    outcome: "none",
    reason: `cannot replace ${directory}/record: no space left on the device (ENOSPC)`,
  });
  expect(JSON.parse(readOnly ?? "")).toMatchObject({ code: "permission_denied", outcome: "none" });
  expect(left).toEqual(["old", "record"]);
});

test("fileError converts the errors of a backend's own reads", async () => {
  const path = join(makeDirectory(), "record");
  const reading = readFile(path).catch((error: unknown) => {
    throw fileError(error, `read ${path}`);
  });
  await expect(reading).rejects.toMatchObject({
    code: "conflict",
    outcome: "none",
    reason: `cannot read ${path}: no such file or directory (ENOENT)`,
  });
});

test("an argument of the wrong type is a TypeError, and touches nothing", async () => {
  const directory = makeDirectory();
  const path = join(directory, "record");
  const wrong: readonly (readonly unknown[])[] = [
    ["", bytes("")],
    [undefined, bytes("")],
    [path, "text"],
    [path, bytes(""), { mode: 0o1777 }],
    [path, bytes(""), { mode: "600" }],
  ];
  for (const args of wrong)
    await expect(Reflect.apply(replaceFile, undefined, args)).rejects.toThrow(TypeError);
  await expect(removeFile("")).rejects.toThrow(TypeError);
  expect(readdirSync(directory)).toEqual([]);
});
