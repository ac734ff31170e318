/** Copies of a directory that another thread is changing. */

import { once } from "node:events";
import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { expect, onTestFinished, test } from "vitest";
import { copyDirectory } from "../src/files/index.ts";

function directories(): { from: string; to: string } {
  const root = fs.mkdtempSync(join(tmpdir(), "copy-directory-"));
  onTestFinished(() => fs.rmSync(root, { recursive: true }));
  fs.mkdirSync(join(root, "from/inner"), { recursive: true });
  fs.writeFileSync(join(root, "from/inner/0"), "data");
  return { from: join(root, "from"), to: join(root, "to") };
}

test("a file that another thread renames is copied under exactly one name", async () => {
  const { from, to } = directories();
  const renames = `
    const { workerData, parentPort } = require("node:worker_threads");
    parentPort.postMessage("started");
    for (let n = 0; n < 5000; n++) require("node:fs").renameSync(workerData + n, workerData + (n + 1));`;
  const worker = new Worker(renames, { eval: true, workerData: join(from, "inner/") });
  await once(worker, "message");
  try {
    for (let copy = 0; copy < 50; copy++) {
      copyDirectory(from, to + copy);
      expect(fs.readdirSync(join(to + copy, "inner"))).toHaveLength(1);
    }
  } finally {
    await worker.terminate();
  }
});

test("a target that holds files or lies in the source is refused, and stays as it is", () => {
  const { from, to } = directories();
  copyDirectory(from, to);
  fs.writeFileSync(join(from, "inner/0"), "newer");
  for (const target of [to, from, join(from, "copy")])
    expect(() => copyDirectory(from, target)).toThrow(/choose an empty directory/);
  expect(fs.readFileSync(join(to, "inner/0"), "utf8")).toBe("data");
});

test("a missing source is an error, and creates nothing", () => {
  const { from, to } = directories();
  expect(() => copyDirectory(join(from, "missing"), to)).toThrow(/ENOENT/);
  expect(fs.existsSync(to)).toBe(false);
});

test("a link is copied as a link", () => {
  const { from, to } = directories();
  fs.symlinkSync("inner", join(from, "current"));
  copyDirectory(from, to);
  expect(fs.readlinkSync(join(to, "current"))).toBe("inner");
});
