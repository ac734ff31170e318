/** The testbed's Nomad agents are isolated from the host, and leave nothing behind. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { findServer, nomad, serverForTests, startNomad } from "@engenho/testbed";
import { expect, test } from "vitest";
import { until } from "../src/run/until.ts";
import { mustRun } from "../src/servers/run-program.ts";
import { makeDirectory, processesNaming } from "./support.ts";

const server = await serverForTests(nomad);

test.skipIf(server === undefined)(
  "an agent listens on loopback only and is not root, and closing it kills its tasks",
  async () => {
    await using cluster = await startNomad({ server, client: true });
    const seconds = `1000.${process.pid}`;
    const Config = { command: "/bin/sleep", args: [seconds] };
    const TaskGroups = [{ Name: "all", Tasks: [{ Name: "one", Driver: "raw_exec", Config }] }];
    await cluster.request("POST", "jobs", { Job: { ID: "sleeper", TaskGroups } });
    const task = await until("the task", async () => processesNaming(`sleep\0${seconds}`)[0]);
    expect(readFileSync(`/proc/${task}/status`, "utf8")).toMatch(/^Uid:\t[1-9]/m);

    const self = await cluster.request<{ config: { DataDir: string } }>("GET", "agent/self");
    const { DataDir: directory } = self.config;
    const pids = processesNaming(directory);
    // The agent, an executor, a log collector and the task.
    expect(pids.length).toBeGreaterThanOrEqual(4);
    const sockets = (await mustRun("ss", ["--all", "--tcp", "--udp", "--numeric", "--processes"]))
      .split("\n")
      .filter((line) => pids.some((pid) => line.includes(`pid=${pid},`)));
    expect(sockets.length).toBeGreaterThan(0);
    for (const line of sockets)
      expect(line).toMatch(/ 127\.0\.0\.1:\d+ +(?:127\.0\.0\.1:\d+|0\.0\.0\.0:\*) /);

    await cluster.close();
    expect([...processesNaming(directory), ...processesNaming(seconds)]).toEqual([]);
    expect(existsSync(directory)).toBe(false);
  },
);

test("without micromamba or a cached copy, Nomad is missing and PATH is not searched", async () => {
  const environment = { PATH: makeDirectory(), ENGENHO_TESTBED_CACHE: join(makeDirectory(), "c") };
  await expect(findServer(nomad, { environment })).rejects.toThrow(
    /^no nomad of version 1\.6\.3 \(the cache: empty; conda-forge: [^;]+\); install micromamba/,
  );
});
