/** Tokens on a real Nomad with ACLs. */

import { randomUUID } from "node:crypto";
import { suiteByAddress, suiteOnMix } from "@engenho/testbed";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { plugin } from "../src/plugin.ts";
import { failureOf, jobFile, jobRights, open, sandboxes, server, tokenWith } from "./support.ts";

const sandbox = sandboxes({ acl: true });

const lockRights = (capabilities: readonly string[]): string =>
  `variables {\npath "engenho/locks/*" { capabilities = ${JSON.stringify(capabilities)} }\n}`;

describe.skipIf(server === undefined)("ACLs", () => {
  test("a wrong token is refused when the store opens, and is not in the error", async () => {
    const token = randomUUID();
    const error = await failureOf((await sandbox()).open({ token }));
    expect(error).toMatchObject({ code: "permission_denied", verb: "open" });
    expect(String(error)).not.toContain(token);
  });

  test("without a token, a scratch store says which one the suite needs", async () => {
    const address = `nomad://${new URL((await sandbox()).cluster.address).host}?scratch=first`;
    const location = plugin.parse(address, { base: ".", environment: {} });
    const error = await failureOf(location.open({ create: true, defaultNamespace: "default" }));
    expect(error.code).toBe("permission_denied");
    expect(error.message).toContain("set NOMAD_TOKEN to a management token");
  });

  // Two runs of the suite, which has its own limits. Only a command that hangs reaches this one.
  const timeout = 600_000;

  test("a mix needs a management token only if checks write jobs", { timeout }, async () => {
    const box = await sandbox();
    const route = { kinds: ["Job"], store: `nomad://${new URL(box.cluster.address).host}` };
    const all = await suiteOnMix(route, { NOMAD_TOKEN: box.cluster.managementToken });
    expect(all.status, all.output).toBe(0);
    const NOMAD_TOKEN = await tokenWith(box, 'policy = "write"');
    const some = await suiteOnMix({ ...route, namespaces: ["prod"] }, { NOMAD_TOKEN });
    expect(some.status, some.output).toBe(0);
  });

  test("the suite and its clean-up need a management token", async () => {
    const box = await sandbox();
    const address = `nomad://${new URL(box.cluster.address).host}`;
    const token = await tokenWith(box, 'policy = "write"');
    const { status, output } = await suiteByAddress(address, [], { NOMAD_TOKEN: token });
    expect(status, output).toBe(2);
    expect(output).toContain("management token");

    const scratch = `${address}?scratch=conformance-left`;
    const environment = { NOMAD_TOKEN: box.cluster.managementToken };
    const location = plugin.parse(scratch, { base: ".", environment });
    await using store = await location.open({ create: true, defaultNamespace: "default" });
    await store.apply("hcl", jobFile("web"));
    const left = expect.objectContaining({ Description: "conformance-left" });
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv("NOMAD_TOKEN", token);
    await expect(plugin.testing?.destroy(scratch)).rejects.toMatchObject({
      code: "permission_denied",
    });
    expect(await box.cluster.request("GET", "namespaces")).toContainEqual(left);
    vi.stubEnv("NOMAD_TOKEN", environment.NOMAD_TOKEN);
    await plugin.testing?.destroy(scratch);
    expect(await box.cluster.request("GET", "namespaces")).not.toContainEqual(left);
    await plugin.testing?.destroy(scratch);
  });

  test("the documented policy allows everything, with no warning", async () => {
    const box = await sandbox();
    const token = await tokenWith(box, `${jobRights}\n${lockRights(["read", "write", "destroy"])}`);
    const store = await box.open({ token });
    const { ref } = await store.apply("hcl", jobFile("web"));
    expect(await store.live?.(ref)).toMatchObject({ ready: false });
    await store.delete(ref);
    await store.apply("hcl", jobFile("web", { job: 'type = "batch"' }));
    await store.close();
    expect(store.diagnostics()["warnings"]).toEqual([]);
    expect(await box.request("GET", "vars")).toEqual([]);
  });

  test.each(["one namespace", "all namespaces"])(
    "a policy without variables allows only plain writes in %s, and warns of that",
    async (scope) => {
      const box = await sandbox();
      const { address } = box.cluster;
      const store =
        scope === "one namespace"
          ? await box.open({ token: await tokenWith(box, jobRights) })
          : await open({ address, store: "all", token: await tokenWith(box, jobRights, "*") });
      const warnings = [expect.stringMatching(/cannot take locks .* are refused/)];
      expect(store.diagnostics()["warnings"]).toEqual(warnings);
      const { ref, revision } = await store.apply("hcl", jobFile("web"));
      const edited = jobFile("web", { job: "# edited" });
      for (const write of [
        () => store.apply("hcl", edited, { ifRevision: revision }),
        () => store.apply("hcl", jobFile("new"), { ifRevision: "absent" }),
        () => store.delete(ref, { ifRevision: revision }),
      ])
        expect(await failureOf(write())).toMatchObject({
          code: "permission_denied",
          outcome: "none",
          reason: expect.stringContaining("?lock=false"),
        });
      const snapshot = await store.snapshot();
      expect(await store.get(ref, "hcl")).toMatchObject({ revision });
      await store.apply("hcl", edited);
      await store.restore(snapshot);
      await store.delete(ref);
      expect(store.diagnostics()["warnings"]).toEqual(warnings);
    },
  );

  test("with lock: false, such a policy allows ifRevision", async () => {
    const box = await sandbox();
    const store = await box.open({ token: await tokenWith(box, jobRights), lock: false });
    const { ref, revision } = await store.apply("hcl", jobFile("web"), { ifRevision: "absent" });
    await store.apply("hcl", jobFile("web", { job: "# edited" }), { ifRevision: revision });
    const stale = await failureOf(store.delete(ref, { ifRevision: revision }));
    expect(stale).toMatchObject({ code: "conflict" });
  });

  test("a token that cannot delete locks gets a warning", async () => {
    const box = await sandbox();
    const token = await tokenWith(box, `${jobRights}\n${lockRights(["read", "write"])}`);
    const store = await box.open({ token });
    await store.apply("hcl", jobFile("web"));
    await expect
      .poll(() => store.diagnostics()["warnings"])
      .toEqual([expect.stringContaining("cannot release locks")]);
  });

  test("a job with a volume needs rights on it to be applied, but not to be deleted", async () => {
    const box = await sandbox();
    const group = 'volume "data" {\ntype = "host"\nsource = "data"\n}';
    const owner = await box.open({ token: box.cluster.managementToken ?? "" });
    const { ref, revision } = await owner.apply("hcl", jobFile("web", { group }));
    const token = await tokenWith(box, `${jobRights}\n${lockRights(["read", "write", "destroy"])}`);
    const store = await box.open({ token });
    expect(await failureOf(store.apply("hcl", jobFile("other", { group })))).toMatchObject({
      code: "permission_denied",
      reason: expect.stringContaining("host_volume"),
    });
    await store.delete(ref, { ifRevision: revision });
    expect(store.resourceCount()).toBe(0);
    expect(await box.job("web")).toMatchObject({ Stop: true });
    expect(await store.apply("hcl", jobFile("web"))).toMatchObject({ operation: "created" });
  });

  test("a read-only token can read but not write", async () => {
    const box = await sandbox();
    const writer = await box.open({ token: await tokenWith(box, jobRights) });
    const { ref } = await writer.apply("hcl", jobFile("web"));
    const token = await tokenWith(box, 'capabilities = ["list-jobs", "read-job"]');
    const reader = await box.open({ token });
    expect((await reader.get(ref, "hcl")).body).toEqual(jobFile("web"));
    const error = await failureOf(reader.delete(ref));
    expect(error).toMatchObject({ code: "permission_denied", outcome: "none" });
  });
});
