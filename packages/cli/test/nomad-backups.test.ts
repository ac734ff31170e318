/** What a backup records of a real Nomad: where its token could look, and what had finished. */

import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { type Nomad, nomad, serverForTests, startNomad } from "@engenho/testbed";
import { expect, test } from "vitest";
import { fileWith, start, temporaryDirectory } from "./support.ts";

const server = await serverForTests(nomad);
const eventually = { timeout: 60_000, interval: 200 };
const newPath = async () => join(await temporaryDirectory(), "new");

const job = (namespace: string, name: string, settings = "") => `job "${name}" {
  namespace = "${namespace}"
  ${settings}
  group "only" {
    task "only" {
      driver = "raw_exec"
      config { command = "/bin/true" }
    }
  }
}`;

function commandsOn(cluster: Nomad) {
  const store = cluster.address.replace("http", "nomad");
  const asAdministrator = cluster.managementToken ? { NOMAD_TOKEN: cluster.managementToken } : {};
  const run = async (args: readonly string[], variables: NodeJS.ProcessEnv = {}) => {
    const { status, stderr } = await start(args, { ...asAdministrator, ...variables }).ended;
    expect(status, stderr).toBe(0);
    return stderr;
  };
  const apply = async (text: string) =>
    run(["apply", "-f", await fileWith("job.hcl", text), "-s", store]);
  const jobs = async () => {
    const all = await cluster.request<{ ID: string; Stop: boolean }[]>("GET", "jobs?namespace=*");
    return all.flatMap(({ ID, Stop }) => (Stop ? [] : ID)).sort();
  };
  return { store, run, apply, jobs };
}

test.skipIf(!server)("a restore stops only the jobs that the source could list", async () => {
  await using cluster = await startNomad({ server, acl: true });
  const { store, run, apply, jobs } = commandsOn(cluster);
  for (const Name of ["a", "b", "empty"]) await cluster.request("POST", "namespace", { Name });
  const tokenWith = async (rules: Record<string, string>) => {
    const Name = randomUUID();
    const Rules = Object.entries(rules).map(([name, rule]) => `namespace "${name}" { ${rule} }\n`);
    await cluster.request("POST", `acl/policy/${Name}`, { Name, Rules: Rules.join("") });
    const token = { Type: "client", Policies: [Name] };
    const { SecretID } = await cluster.request<{ SecretID: string }>("POST", "acl/token", token);
    return { NOMAD_TOKEN: SecretID };
  };
  const read = 'policy = "read"';
  await apply(job("a", "mine"));
  for (const [variables, remaining] of [
    [{ NOMAD_NAMESPACE: "a" }, ["later", "mine", "theirs"]],
    [
      await tokenWith({ a: read, b: 'capabilities = ["read-logs"]', empty: read }),
      ["mine", "theirs"],
    ],
    [await tokenWith({ "*": read, b: 'policy = "deny"' }), ["mine", "theirs"]],
    [{}, ["mine", "theirs"]],
  ] as const) {
    await apply(job("b", "theirs"));
    const file = await newPath();
    await run(["snapshot", store, file], variables);
    await apply(job("empty", "later"));
    await run(["restore", store, file, "--replace"]);
    expect(await jobs()).toEqual(remaining);
    await start(["delete", "jobs.nomad", "later", "-n", "empty", "-s", store], {
      NOMAD_TOKEN: cluster.managementToken,
    }).ended;
  }
});

test.skipIf(!server)("a finished batch job that Nomad has collected is not run again", async () => {
  await using cluster = await startNomad({ server, client: true });
  const { store, run, apply, jobs } = commandsOn(cluster);
  const unplaceable = 'constraint {\nattribute = "${node.class}"\nvalue = "none"\n}';
  await apply(job("default", "done", 'type = "batch"'));
  await apply(job("default", "waits", `type = "batch"\n${unplaceable}`));
  await expect
    .poll(() => cluster.request("GET", "job/done"), eventually)
    .toMatchObject({ Status: "dead" });
  const file = await newPath();
  expect(await run(["snapshot", store, file]), "without ACLs").toBe(`2 resources in ${file}`);
  for (const name of ["done", "waits"]) await cluster.request("DELETE", `job/${name}?purge=true`);

  expect(await run(["restore", store, file])).toContain("skipped Job default/done");
  expect(await jobs()).toEqual(["waits"]);
  await run(["restore", store, file, "--replace", "--run-finished"]);
  expect(await jobs()).toEqual(["done", "waits"]);
});
