/** More files and directories than can be spread into a function call. */

import { expect, test, vi } from "vitest";
import { inProcessRunner } from "../src/commit/job-runners.ts";
import { runJobs } from "../src/commit/run-job.ts";
import { DurableTree } from "../src/durable-tree.ts";
import { KnownFiles } from "../src/external/known-files.ts";
import type * as looking from "../src/external/inspect-file.ts";
import { type ScanReport, TreeScanner } from "../src/external/tree-scanner.ts";
import { fileOperations, type FileOperations } from "../src/file-operations.ts";
import { walkTree } from "../src/load-tree.ts";
import type { Listing } from "../src/reading/listing.ts";
import { Layout } from "../src/layout.ts";
import { StoreIndex } from "../src/store-index.ts";
import { makeDirectory } from "./support.ts";

const many = 150_000;
const names: readonly string[] = Array.from({ length: many }, (_, number) => `n${number}`);
const nothing: Listing = { directories: [], files: [], links: [], others: [] };

/** A timeout that allows for a busy machine. */
const slow = { timeout: 120_000 };

const looked = vi.hoisted(() => new Set<string>());

vi.mock("../src/external/inspect-file.ts", (): typeof looking => ({
  inspectFile: async (_, path) => {
    looked.add(path);
    return "unchanged";
  },
}));

/** A fake tree with this listing at the top and nothing below. */
function treeWith(listing: Partial<Listing>): DurableTree {
  return new DurableTree(
    makeDirectory(),
    {
      operations: fileOperations,
      makeRunner: (place) => ({
        ...inProcessRunner(place, fileOperations),
        list: async (directory) => (directory === "." ? { ...nothing, ...listing } : nothing),
      }),
    },
    false,
  );
}

test("are found in a directory", slow, async () => {
  const { root, reader } = treeWith({ directories: names });
  expect((await walkTree(root, reader)).directories.length).toBe(many);
});

test("are scanned with external writes", slow, async () => {
  const tree = treeWith({ files: names.map((name) => `${name}.envelope`) });
  const report = vi.fn<(report: ScanReport) => void>();
  const known = new KnownFiles(tree.root, new StoreIndex(new Layout()));
  const looks = new TreeScanner(tree, known, 3_600_000, report);
  await looks.begin();
  await looks.close();
  expect(looks.status).toMatchObject({ rescans: 1, lastError: null });
  expect(looked.size).toBe(many);
});

test("are created in one job", slow, async () => {
  const made = new Set<string>();
  const operations: FileOperations = {
    ...fileOperations,
    entryKind: async (path) => (made.has(path) ? "a directory" : undefined),
    makeDirectory: async (path) => void made.add(path),
  };
  const paths = names.map((name) => `${name}/x.envelope`);
  const place = { root: makeDirectory(), syncs: false, operations };
  const [result] = await runJobs(place, [{ phase: "prepare", durable: [], items: [paths] }]);
  expect(result?.problems).toEqual([undefined]);
  expect(result?.durable.length).toBe(many);
});
