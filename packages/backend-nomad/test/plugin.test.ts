/** Nomad addresses, and `conformance nomad://…` on a real server. */

import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { plugin } from "../src/index.ts";
import { jobFile, sandboxes, server } from "./support.ts";

const sandbox = sandboxes({ acl: true });

test("an address sets preserveCounts and lock", () => {
  const address = "nomad://127.0.0.1:1/shop?preserveCounts=true&lock=false";
  const { settings } = plugin.parse(address, { base: ".", environment: {} });
  expect(settings).toMatchObject({ preserveCounts: true, lock: false });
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
    const command = join(import.meta.dirname, "../../conformance/src/cli/bin.ts");
    // These need the plugin's manifests, its copy as a crash image, and its truncation.
    const filter = "/^(CORE-001|CORE-102|DUR-012|EXT-001)$/";
    const address = box.cluster.address.replace("http", "nomad");
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [
        command,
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
