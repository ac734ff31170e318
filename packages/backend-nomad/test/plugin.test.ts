/** Nomad addresses, and `conformance nomad://…` on a real server. */

import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { promisify } from "node:util";
import { conformanceBin } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { plugin } from "../src/index.ts";
import { startProxy } from "./proxy.ts";
import { failureOf, jobFile, sandboxes, server } from "./support.ts";

const sandbox = sandboxes({ acl: true });

test("an address sets preserveCounts and lock", () => {
  const address = "nomad://127.0.0.1:1/shop?preserveCounts=true&lock=false";
  const { settings } = plugin.parse(address, { base: ".", environment: {} });
  expect(settings).toMatchObject({ preserveCounts: true, lock: false });
});

test("a NOMAD_CAPATH without certificates does not fall back to the public authorities", async () => {
  const empty = await mkdtemp(join(tmpdir(), "engenho-nomad-"));
  onTestFinished(() => rm(empty, { recursive: true }));
  const environment = { NOMAD_ADDR: "https://127.0.0.2:1", NOMAD_CAPATH: empty };
  expect(() => plugin.parse("nomad:", { base: ".", environment })).toThrow(
    expect.objectContaining({ code: "invalid_reference" }),
  );
});

test.skipIf(server === undefined)(
  "NOMAD_ADDR may be a socket, and NOMAD_HTTP_AUTH a proxy's login",
  async () => {
    const box = await sandbox();
    const logins = new Set<string | undefined>();
    const proxy = await startProxy(box.cluster.address, (_, { req }) =>
      logins.add(req.headers.authorization),
    );
    const directory = await mkdtemp(join(tmpdir(), "engenho-nomad-"));
    onTestFinished(() => rm(directory, { recursive: true }));
    const socket = createServer((client) =>
      pipeline(
        client,
        connect(Number(new URL(box.cluster.address).port), "127.0.0.1"),
        client,
        () => {},
      ),
    );
    await once(socket.listen(join(directory, "api.sock")), "listening");
    onTestFinished(() => void socket.close());
    const login = "ada:p%41ss:w/ö@rd";
    for (const [name, address] of Object.entries({
      proxy,
      socket: `unix://${directory}/api.sock`,
    })) {
      const environment = {
        NOMAD_ADDR: address,
        NOMAD_HTTP_AUTH: login,
        NOMAD_NAMESPACE: box.namespace,
        NOMAD_TOKEN: box.cluster.managementToken,
      };
      const location = plugin.parse("nomad:?timeout=1m", { base: ".", environment });
      await using store = await location.open({ create: true, defaultNamespace: "default" });
      expect(await store.apply("hcl", jobFile(name))).toMatchObject({ operation: "created" });
      expect(JSON.stringify([location, store.diagnostics()])).not.toContain("ada");
    }
    expect([...logins]).toEqual([`Basic ${Buffer.from(login).toString("base64")}`]);
  },
);

test.skipIf(server === undefined)("a job never ignores a NOMAD_VAR_ that it declares", async () => {
  const box = await sandbox();
  const openWith = async (variables: NodeJS.ProcessEnv) => {
    const environment = {
      ...variables,
      NOMAD_ADDR: box.cluster.address,
      NOMAD_NAMESPACE: box.namespace,
      NOMAD_TOKEN: box.cluster.managementToken,
    };
    const location = plugin.parse("nomad:?timeout=1m", { base: ".", environment });
    const store = await location.open({ create: true, defaultNamespace: "default" });
    onTestFinished(() => store.close());
    return store;
  };
  const file = Buffer.concat([
    Buffer.from('variable "stage" { default = "test" }\nvariables {\n  size = 3\n}\n'),
    jobFile("web", { job: "meta {\nstage = var.stage\nsize = var.size\n}" }),
  ]);
  const production = await openWith({ NOMAD_VAR_stage: "production" });
  const refusal = await failureOf(production.apply("hcl", file));
  expect(refusal).toMatchObject({ code: "invalid_manifest", outcome: "none" });
  expect(refusal.reason).toMatch(/NOMAD_VAR_stage.*nomad job run -output/);
  expect(refusal.reason).not.toContain("production");

  const harmless = { NOMAD_VAR_stage: "test", NOMAD_VAR_size: "3", NOMAD_VAR_other: "x" };
  const store = await openWith(harmless);
  await store.apply("hcl", file);
  const snapshot = await store.snapshot();
  for (const variables of [{ NOMAD_VAR_stage: "" }, { NOMAD_VAR_size: "4" }]) {
    const unchanged = (await openWith(variables)).apply("hcl", file);
    await expect(unchanged).rejects.toMatchObject({ code: "invalid_manifest" });
  }

  const rendered = await box.command(["job", "run", "-output", "-"], file, {
    NOMAD_VAR_stage: "production",
  });
  await production.apply("json", Buffer.from(rendered));
  expect((await box.job("web")).Meta).toMatchObject({ stage: "production" });
  await production.restore(snapshot);
  expect((await box.job("web")).Meta).toMatchObject({ stage: "test" });
});

test("destroy refuses an address that is not a scratch store", async () => {
  await expect(plugin.testing?.destroy("nomad://127.0.0.1:1/shop")).rejects.toMatchObject({
    code: "invalid_reference",
  });
});

test.skipIf(server === undefined)(
  "the suite runs on an address, and leaves the cluster as it was",
  { timeout: 600_000 },
  async () => {
    const box = await sandbox();
    const token = box.cluster.managementToken ?? "";
    const store = await box.open({ token });
    await store.apply("hcl", jobFile("web"));
    await store.close();
    const contents = async (): Promise<unknown> => ({
      namespaces: await box.cluster.request("GET", "namespaces"),
      variables: await box.cluster.request("GET", "vars?namespace=*"),
      jobs: (await box.cluster.request<readonly unknown[]>("GET", "jobs?namespace=*")).length,
      index: (await box.job("web")).JobModifyIndex,
    });
    const before = await contents();

    const reports = await mkdtemp(join(tmpdir(), "engenho-nomad-"));
    onTestFinished(() => rm(reports, { recursive: true }));
    // These need the plugin's manifests, its copy as a crash image, and its truncation.
    const filter = "/^(CORE-001|CORE-102|DUR-012|EXT-001)$/";
    const address = box.cluster.address.replace("http", "nomad");
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [
        conformanceBin,
        address,
        "--filter",
        filter,
        "--scenario-seconds",
        "0.1",
        "--workers",
        "1",
        "--report",
        reports,
      ],
      { env: { ...process.env, NOMAD_TOKEN: token, NOMAD_NAMESPACE: box.namespace } },
    );
    expect(stdout).toMatch(/^Conformant/m);
    expect(await contents()).toEqual(before);
  },
);
