/** Spreads the longest test files over the shards, and starts them first. */

import { hash } from "node:crypto";
import { relative, sep } from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { longFiles } from "./long-files.ts";

/**
 * In alphabetical order these projects would come last, and their slowest files would leave the
 * other core idle.
 */
const first = new Set(["tests/interop", "tests/packaging", "tests/programs"]);

/**
 * Counts from 1. It depends only on the path and `longFiles`, so that adding a file during a soak
 * moves no other one to a shard that has already passed.
 */
export function shardOf(path: string, count: number): number {
  const place = longFiles.indexOf(path);
  return 1 + ((place >= 0 ? place : hash("sha1", path, "buffer").readUInt32BE()) % count);
}

export class LongFilesFirst extends BaseSequencer {
  override shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard ?? { index: 1, count: 1 };
    return Promise.resolve(files.filter((file) => shardOf(this.#pathOf(file), count) === index));
  }

  /** Otherwise vitest's order, which keeps a project's files together to share a process. */
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isShard = this.ctx.config.shard !== undefined;
    const rank = (file: TestSpecification): number => {
      if (isShard && longFiles.includes(this.#pathOf(file))) return 0;
      return first.has(file.project.name) ? 1 : 2;
    };
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }

  #pathOf({ moduleId }: TestSpecification): string {
    return relative(this.ctx.config.root, moduleId).replaceAll(sep, "/");
  }
}
