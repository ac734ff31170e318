/** The Python driver program, compared with the SQLite example that runs in this process. */

import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import { openProgramBackend } from "@engenho/sdk/program";
import { callAll } from "@engenho/sdk/internal";
import { openSqliteBackend } from "../../examples/custom-backend/sqlite-backend.ts";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { freshManifests } from "../src/fixtures.ts";

const driver = join(import.meta.dirname, "../../packages/conformance/templates/python/driver.py");

/**
 * Only one of the two examples calls fsync. In memory that costs nothing, so the ratio shows the
 * protocol's cost.
 */
const parent = existsSync("/dev/shm") ? "/dev/shm" : tmpdir();

function applying(
  name: string,
  writers: number,
  open: (directory: string) => Promise<StoreBackend>,
): Contestant {
  return {
    name,
    async open(operations) {
      const directory = await mkdtemp(join(parent, "engenho-bench-"));
      const store = await open(directory);
      let manifests = freshManifests(0);
      return {
        before: () => void (manifests = freshManifests(operations)),
        run: () => callAll(manifests, writers, ({ bytes }) => store.apply("yaml", bytes)),
        async close() {
          await store.close();
          await rm(directory, { recursive: true });
        },
      };
    },
  };
}

function applies(writers: number): BenchCase {
  return {
    name: `applies of 1 KiB on tmpfs, ${writers} ${writers === 1 ? "writer" : "writers"}`,
    measures: "rate",
    unit: "applies/s",
    operations: { full: 4_000, small: 1_000, tiny: 3 },
    rounds: { full: 5, small: 3, tiny: 1 },
    subject: applying("Python driver program", writers, (address) =>
      openProgramBackend({ command: ["python3", driver], address }),
    ),
    floor: applying("SQLite in this process", writers, (directory) =>
      openSqliteBackend(join(directory, "store.db")),
    ),
    peers: [],
    ...(writers > 1 && { bar: { atLeast: 0.8 } }),
  };
}

export const cases: readonly BenchCase[] = [applies(1), applies(64)];
