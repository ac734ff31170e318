/** A token or a variable that hides Nomad's other namespaces never makes them look empty. */

import { mix } from "@engenho/faces";
import { BackendError } from "@engenho/sdk";
import { nomad, serverForTests, startNomad } from "@engenho/testbed";
import { afterAll, describe, expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import { fileWith, start, temporaryDirectory } from "./support.ts";

const server = await serverForTests(nomad);
const cluster = server && (await startNomad({ server, acl: true }));
afterAll(() => cluster?.close());

const jobIn = (namespace: string, name: string): string => `job "${name}" {
  namespace = "${namespace}"
  group "only" {
    task "only" {
      driver = "exec"
      config { command = "/bin/true" }
    }
  }
}`;

describe.skipIf(cluster === undefined)("with jobs in two namespaces", async () => {
  if (cluster === undefined) return;
  const address = cluster.address.replace("http", "nomad");
  const manager = { NOMAD_TOKEN: cluster.managementToken };
  const setRules = (Name: string, Rules: string) =>
    cluster.request("POST", `acl/policy/${Name}`, { Name, Rules });
  const tokenWith = async (name: string, rules: string): Promise<NodeJS.ProcessEnv> => {
    await setRules(name, rules);
    const token = { Type: "client", Policies: [name] };
    const { SecretID } = await cluster.request<{ SecretID: string }>("POST", "acl/token", token);
    return { NOMAD_TOKEN: SecretID };
  };
  const run = (line: string, environment: NodeJS.ProcessEnv, store = address) =>
    start([...line.split(" "), "-s", store], environment).ended;
  const writesDefault = 'namespace "default" { policy = "write" }';
  const users = {
    token: await tokenWith("confined", writesDefault),
    variable: { ...manager, NOMAD_NAMESPACE: "default" },
  };
  await cluster.request("POST", "namespace", { Name: "other" });
  {
    await using store = await openStore(address, { environment: manager });
    await store.apply("hcl", Buffer.from(jobIn("default", "mine")));
    await store.apply("hcl", Buffer.from(jobIn("other", "theirs")));
  }

  test.for(["token", "variable"] as const)("a %s for one fails reads of more", async (user) => {
    const environment = users[user];
    const cause = user === "token" ? "the token may not list" : "NOMAD_NAMESPACE hides";
    for (const line of [
      "get jobs -A",
      "watch jobs -A",
      "get jobs -n other",
      "get job theirs -n other",
      "delete job theirs -n other",
    ])
      expect(await run(line, environment), line).toEqual({
        status: 1,
        stdout: "",
        stderr: expect.stringContaining(cause),
      });
    await using store = await openStore(address, { environment });
    const theirs = { kind: "Job", namespace: "other", name: "theirs" };
    const denied = { code: "permission_denied" };
    await expect(store.get(theirs, "hcl")).rejects.toMatchObject(denied);
    await expect(store.delete(theirs)).rejects.toMatchObject(denied);
    await expect(store.list("Job", undefined, "hcl")).rejects.toMatchObject(denied);
  });

  test.for(["token", "variable"] as const)("a %s for one still works there", async (user) => {
    const environment = users[user];
    const file = await fileWith("job.hcl", jobIn("default", "new"));
    for (const line of [`apply -f ${file}`, "get job new", "delete job new"])
      expect(await run(line, environment), line).toMatchObject({ status: 0 });
    expect(await run("get jobs -o name", environment)).toMatchObject({ stdout: "job.nomad/mine" });
    expect((await run("get job new", environment)).stderr).toContain("not found");
    const backup = `${file}.snapshot`;
    for (const args of [
      ["snapshot", address, backup],
      ["restore", address, backup, "--replace"],
    ])
      expect(await start(args, environment).ended, args[0]).toMatchObject({ status: 0 });
    const routes = [{ kinds: ["Job"], namespaces: ["default"], store: address }];
    const faces = [{ name: "a", protocol: "kubernetes", store: { routes, otherwise: "./rest" } }];
    const mixed = await fileWith("cluster.yaml", JSON.stringify({ faces }));
    expect(await run(`apply -f ${file}`, environment, mixed)).toMatchObject({ status: 0 });
    expect(await run("get jobs.nomad -A -o name", environment, mixed)).toMatchObject({
      stdout: "job.nomad/mine\njob.nomad/new",
    });
    await run("delete job new", environment);
  });

  test("a token for one, which may not lock, still moves jobs in and out", async () => {
    const directory = await temporaryDirectory();
    const openNomad = () => openStore(`${address}/moves`, { environment: users.token });
    {
      await using local = await openStore(directory, { create: true });
      await local.apply("hcl", Buffer.from(jobIn("default", "moved")));
    }
    const routes = [{ kinds: ["Job"], backend: await openNomad() }];
    await (await mix({ routes, otherwise: await openStore(directory), misplaced: "move" })).close();
    expect(await cluster.request("GET", "job/moved")).toMatchObject({ Stop: false });
    const retired = [await openNomad()];
    await (await mix({ routes: [], otherwise: await openStore(directory), retired })).close();
    expect(await cluster.request("GET", "job/moved")).toMatchObject({ Stop: true });
  });

  test("a token for all namespaces lists them, except one that it is denied", async () => {
    const readsAll = 'namespace "*" { policy = "read" }';
    expect(await run("get jobs -A -o name", await tokenWith("all", readsAll))).toMatchObject({
      stdout: "job.nomad/mine\njob.nomad/theirs",
    });
    const allButOne = await tokenWith("most", `${readsAll}\nnamespace "other" { policy = "deny" }`);
    expect(await run("get jobs -n other", allButOne)).toMatchObject({ status: 1 });
  });

  test.for([true, false])("a later right shows the jobs (denied before: %s)", async (wasDenied) => {
    const name = `growing-${wasDenied}`;
    const environment = await tokenWith(name, writesDefault);
    await using store = await openStore(address, { environment });
    const list = () => store.list("Job", "other", "hcl");
    const before = wasDenied ? await list().catch((error: unknown) => error) : undefined;
    expect(BackendError.is(before, "permission_denied")).toBe(wasDenied);
    await setRules(name, `${writesDefault}\nnamespace "other" { policy = "read" }`);
    expect((await list()).items).toHaveLength(1);
  });
});
