/** What the suite does to a user's cluster, which has controllers. */

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { conformanceBin, engenhoBin } from "@engenho/testbed";
import { assert, describe, expect, test } from "vitest";
import { plugin } from "../src/plugin.ts";
import { clusterContents, configMap, controlPlane, open, requesterOf } from "./support.ts";

type Namespace = { metadata: { name: string }; status: { phase: string } };

const plane = await controlPlane({ withControllers: true });

describe.skipIf(plane === undefined)("the suite on a cluster", () => {
  if (plane === undefined) return;
  const cwd = dirname(plane.kubeconfig);
  const env = { ...process.env, KUBECONFIG: plane.kubeconfig, XDG_CACHE_HOME: cwd };
  const run = (...args: string[]) =>
    spawnSync(process.execPath, args, { cwd, env, encoding: "utf8" });
  const scratchNamespaces = async () => {
    const { items } = await requesterOf(plane)<{ items: Namespace[] }>("GET", "/api/v1/namespaces");
    return items.filter((each) => each.metadata.name.startsWith("conformance-"));
  };

  test.for([["--quick"], ["interop"]])("%s deletes what it made after Ctrl-C", async ([word]) => {
    const store = await open(plane);
    await store.apply("yaml", configMap("unrelated", "1"));
    const isUnrelated = (line: string) => line.includes("default/unrelated");
    const before = (await clusterContents(plane)).filter(isUnrelated);
    const others = word === "interop" ? ["memory:", "kube:tests?timeout=2m"] : [];
    const args = [conformanceBin, word ?? "", "kube:tests", ...others];
    const child = spawn(process.execPath, args, { cwd, env });
    const [output, exit] = [text(child.stdout), once(child, "exit")];
    const isActive = (each: Namespace) => each.status.phase === "Active";
    await expect.poll(async () => (await scratchNamespaces()).some(isActive)).toBe(true);
    child.kill("SIGINT");

    expect(await exit, await output).toEqual([130, null]);
    expect(await output).toMatch(/^kube:tests: The suite creates namespaces named conformance-/m);
    expect((await scratchNamespaces()).filter(isActive)).toEqual([]);
    const contents = await clusterContents(plane);
    expect(
      contents.filter((line) => /^ConfigMap conformance-(?!.*kube-root-ca)/.test(line)),
    ).toEqual([]);
    expect(contents.filter(isUnrelated)).toEqual(before);
  });

  test("the current context is refused", () => {
    const { status, stderr } = run(conformanceBin, "kube:");
    expect(stderr).toContain("write kube:CONTEXT");
    expect(status).toBe(2);
  });

  test("the hooks refuse the address of a real store", async () => {
    assert(plugin.testing);
    await expect(plugin.testing.destroy("kube:tests")).rejects.toMatchObject({
      code: "invalid_reference",
    });
  });

  test("a scratch store takes nothing from the store at the address", () => {
    const address = plugin.testing?.scratch("kube:tests?store=shop&timeout=1m&adopt=true", "a");
    expect(address).toBe("kube:tests?timeout=1m&scratch=a");
    const context = { base: ".", environment: env };
    expect(() => plugin.parse("kube:tests?store=shop&scratch=a", context)).toThrow(/only for/);
  });

  test("engenho test runs a mix with a part in the cluster", async () => {
    const routes = [{ kinds: ["ConfigMap", "Deployment"], store: "kube:tests" }];
    const faces = [{ name: "a", protocol: "kubernetes", store: { routes, otherwise: "./rest" } }];
    const few = ["--filter", "CORE-001,SNAP-001", "--quick", "--no-full"];
    await writeFile(join(cwd, "mix.yaml"), JSON.stringify({ faces }));
    const { status, stdout, stderr } = run(engenhoBin, "test", "mix.yaml", ...few);
    expect(status, stdout + stderr).toBe(0);
    expect(stdout).toContain("The suite creates namespaces");
  });
});
