/**
 * `conformance ADDRESS`: a quick run on MySQL. The soak makes that a default run, and adds a quick
 * one on each other server.
 */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pluginSubject, type Report, requirements, runSuite } from "@engenho/conformance";
import { conformanceBin, suiteShare } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { type Database, isSoak, onMysql, systems } from "./support.ts";

const flags = [
  `--backend=mysql=${join(import.meta.dirname, "../src/plugin.ts")}`,
  `--backend=postgres=${join(import.meta.dirname, "postgres-plugin.ts")}`,
  "--timeout=120",
  `--seed=${process.env["SEED"]}`,
];

for (const { name, plugin, server, start } of isSoak ? systems : [onMysql]) {
  // The command has its own timeout for a store that makes no progress.
  describe.skipIf(server === undefined)(`on ${name}`, { timeout: 0 }, () => {
    let database: Database;
    beforeAll(async () => void (server && (database = await start(server))));
    afterAll(() => database.close());

    test("the requirements pass, including broken connections and a rollback", async () => {
      const directory = await mkdtemp(join(tmpdir(), "mysql-example-"));
      onTestFinished(() => rm(directory, { recursive: true }));
      const size = isSoak && name === onMysql.name ? "--no-full" : "--quick";
      const needHooks = ["CONC-014", "DUR-024", "EXT-015", "EXT-021"];
      const args = [conformanceBin, database.address, ...flags, size, "--report", directory];
      args.push(...suiteShare(...needHooks));
      const env = { ...process.env, XDG_CACHE_HOME: directory };
      const failure = await new Promise((resolve) => {
        execFile(process.execPath, args, { env }, (error, out, err) => resolve(error && out + err));
      });
      expect(failure).toBeNull();
      const text = await readFile(join(directory, "conformance.json"), "utf8");
      const results = (JSON.parse(text) as Report).subjects.flatMap((one) => one.requirements);
      expect(results.filter(({ status }) => status !== "passed")).toEqual([]);
      expect(results.map(({ id }) => id)).toEqual(expect.arrayContaining(needHooks));
    });

    test("a handle works after the server has restarted", async () => {
      const restart = (): Promise<void> => database.restart();
      const subject = await pluginSubject(plugin, database.address, { restart });
      const settings = { ids: ["CORE-122"], timeoutMs: 120_000 };
      const { subjects } = await runSuite([subject], requirements, settings);
      expect(subjects[0]?.requirements).toMatchObject([{ status: "passed" }]);
    });
  });
}
