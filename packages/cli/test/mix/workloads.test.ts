/** A move into a system that runs what it holds. */

import { nomad, serverForTests, startNomad } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { configMap, fileWith } from "../support.ts";
import { open, run } from "./processes.ts";
import { siteWith } from "./site.ts";
import { clients, volumes } from "./volumes.ts";

const server = await serverForTests(nomad);

function job(name: string): Uint8Array {
  return Buffer.from(`job "${name}" {
    namespace = "default"
    group "only" {
      task "only" {
        driver = "exec"
        config { command = "/bin/true" }
      }
    }
  }`);
}

test.skipIf(!server)("only one job at a time exists twice on its way to Nomad", async () => {
  await using cluster = await startNomad({ server });
  onTestFinished(() => [volumes, clients].forEach((map) => map.clear()));
  const address = cluster.address.replace("http", "nomad");
  await using source = await open("vol:jobs");
  for (const name of ["a", "b", "c"]) await source.apply("hcl", job(name));

  const copiesAtDeletes: number[] = [];
  clients.set("mover", async ({ kind }, isDone) => {
    if (kind !== "Job" || isDone) return;
    const registered = await fetch(`${cluster.address}/v1/jobs`);
    copiesAtDeletes.push(((await registered.json()) as unknown[]).length);
  });
  const routes = [{ kinds: ["Job"], store: address }];
  const site = await siteWith({ routes, otherwise: "vol:jobs", misplaced: "move" }, "");
  const manifest = await fileWith("m.yaml", configMap("settings"));
  const { status, output } = await run(["apply", "-f", manifest, "-s", site.file], {
    CLIENT: "mover",
  });
  expect(status, output).toBe(0);
  expect(copiesAtDeletes).toEqual([1, 2, 3]);
});
