/** Nomad stores a job without its Vault token, and that still counts as a copy of the job. */

import { nomad, serverForTests, startNomad } from "@engenho/testbed";
import { expect, test } from "vitest";
import { siteWith } from "./mix/site.ts";
import { engenho, fileWith, temporaryDirectory } from "./support.ts";

const server = await serverForTests(nomad);

async function applyJob(store: string, program: string): Promise<void> {
  const text = `job "web" {
    namespace = "default"
    vault_token = "hunter2"
    group "only" {
      task "only" {
        driver = "exec"
        config { command = "${program}" }
      }
    }
  }`;
  const file = await fileWith("job.hcl", text);
  expect(await engenho("apply", "-f", file, "-s", store)).toMatchObject({ status: 0 });
}

test.skipIf(!server)("diff and a dry run see only the job's other changes", async () => {
  await using cluster = await startNomad({ server });
  const address = cluster.address.replace("http", "nomad");
  const directory = await temporaryDirectory();
  await applyJob(directory, "/bin/true");
  expect(await engenho("copy", directory, address)).toMatchObject({ status: 0 });
  const findings = async () => {
    const snapshot = `${await temporaryDirectory()}/jobs.snapshot`;
    expect(await engenho("snapshot", directory, snapshot)).toMatchObject({ status: 0 });
    const { stderr } = await engenho("restore", address, snapshot, "--dry-run", "--replace");
    return [
      (await engenho("diff", directory, address)).status,
      (await engenho("diff", address, snapshot, "--exact")).status,
      /\d+ to change/.exec(stderr)?.[0],
    ];
  };
  expect(await findings()).toEqual([0, 0, "0 to change"]);
  await applyJob(directory, "/bin/false");
  expect(await findings()).toEqual([3, 3, "1 to change"]);
});

test.skipIf(!server)("a cluster file finishes a move that has left the job in both", async () => {
  await using cluster = await startNomad({ server });
  const address = cluster.address.replace("http", "nomad");
  const routes = [{ kinds: ["Job"], store: address }];
  const site = await siteWith({ routes, otherwise: "./rest", misplaced: "move" }, "");
  await applyJob(site.path("rest"), "/bin/true");
  await applyJob(address, "/bin/true");
  const manifest = "{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings } }";
  expect(await site.apply(manifest)).toMatchObject({ status: 0 });
  expect((await engenho("get", "jobs.nomad", "-s", site.path("rest"))).stdout).toBe("");
});
