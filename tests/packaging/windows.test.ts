/**
 * The tarballs on Node for Windows, under Wine. Wine cannot show npm's `.cmd` shims, links, or the
 * names that Windows refuses: backend-fs tests those names on NTFS.
 */

import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "@engenho/testbed";
import { afterAll, beforeAll, expect, test } from "vitest";
import { expectCommandsToWork } from "../platforms/directory-commands.ts";
import type { CommandResult } from "../run-command.ts";
import { codeBlocks } from "../../tools/workspace/code-blocks.ts";
import { installTarballs } from "./install-tarballs.ts";
import { partWith, quickMode } from "./suite-part.ts";
import { Wine } from "./wine.ts";

const place = mkdtempSync(join(tmpdir(), "engenho-windows-"));
const project = join(place, "project");
const wine = new Wine(place);
const engenhoBin = "node_modules/@engenho/cli/dist/bin.js";
// Only for a run that hangs. The suite has its own limits.
const timeout = 1_800_000;
/** Under Wine, a load of 400 files takes 4 s alone, and 30 s beside the suite's other checks. */
const callLimit = "--timeout=120";

function engenho(...args: readonly string[]): Promise<CommandResult> {
  return wine.node([engenhoBin, ...args], project).result;
}

function conformance(...args: readonly string[]): Promise<CommandResult> {
  return wine.node(["node_modules/@engenho/conformance/dist/cli/bin.js", ...args], project).result;
}

beforeAll(async () => {
  mkdirSync(project);
  await Promise.all([wine.setUp(), installTarballs(project, ["--os=win32", "--cpu=x64"])]);
});

afterAll(async () => {
  await wine.stop();
  rmSync(place, { recursive: true });
});

test("the tutorial's SQLite backend is conformant, with its kill tests", { timeout }, async () => {
  const page = readFileSync(join(import.meta.dirname, "../../docs/writing-a-backend.md"), "utf8");
  for (const { code } of codeBlocks(page)) {
    const name = /^\/\/ sqlite\/src\/(\w+\.ts)\n/.exec(code)?.[1];
    if (name !== undefined) writeFileSync(join(project, name), code);
  }
  const args = [
    "sqlite:shop",
    "--backend",
    String.raw`sqlite=.\plugin.ts`,
    ...quickMode,
    ...partWith("DUR-00[12]"),
    "--workers=2",
    callLimit,
    "--report",
    "reports",
  ];
  const { code, output } = await conformance(...args);
  expect(code, output).toBe(0);
  expect(output).toContain("leaked files, which only Linux shows");
  const report = JSON.parse(readFileSync(join(project, "reports/conformance.json"), "utf8"));
  expect(report.environment.platform).toBe("win32");
  expect(report.subjects[0].requirements).toEqual(
    expect.arrayContaining(
      ["DUR-001", "DUR-002"].map((id) => expect.objectContaining({ id, status: "passed" })),
    ),
  );
});

test("files, sealed files and a directory store work", async () => {
  const { output } = await wine.node(["library-program.ts"], project).result;
  expect(output).toBe("durability process\n");
  expect(readdirSync(join(project, "library/Node/_cluster")).toSorted()).toEqual([
    "%57eb.envelope",
    "%61ux.envelope",
    "system%3Anode.envelope",
    "web.envelope",
  ]);
});

test("a directory is conformant", { timeout }, async () => {
  mkdirSync(join(project, "suite"));
  const { code, output } = await conformance(
    String.raw`.\suite`,
    ...quickMode,
    "--workers=1",
    callLimit,
    ...partWith("DUR-001"),
  );
  expect(code, output).toBe(0);
});

test("durability that Windows cannot give is refused, and nothing is created", async () => {
  const served = await engenho("serve", "dir:./safe?journal=true");
  expect(served.output).toMatch(/^engenho serve: Windows cannot fsync a directory[^\n]*\n$/);
  expect(readdirSync(project)).not.toContain("safe");
});

test("driver programs are refused in one line", async () => {
  writeFileSync(join(project, "driver.py"), "");
  expect(await conformance("--exec", String.raw`python .\driver.py`)).toEqual({
    code: 2,
    output: expect.stringMatching(/^conformance: [^\n]*run it in WSL[^\n]*\n$/),
  });
  const { output } = await engenho(
    "get",
    "pods",
    "--store",
    "mine:",
    "--backend",
    "mine=driver.py",
  );
  expect(output).toMatch(/^engenho get: [^\n]*must be an \.exe file\n$/);
});

test("init prints commands for Windows, and writes a package for every platform", async () => {
  const { code, output } = await conformance("init", String.raw`my backends\redis`);
  expect(code, output).toBe(0);
  expect(output).toContain(String.raw`cd "my backends\redis"`);
  const manifest = readFileSync(join(project, "my backends/redis/package.json"), "utf8");
  expect(manifest).toContain('"file:vendor/engenho-sdk-');
  expect(manifest).not.toContain("\\");
});

test("apply, get, snapshot, restore and serve work on a directory", async () => {
  await expectCommandsToWork(engenho, project);
  const server = wine.node(
    [engenhoBin, "serve", String.raw`.\data`, "--kubeconfig=kubeconfig", "--port=0"],
    project,
  );
  await expect.poll(() => server.output(), { timeout: 300_000 }).toContain("KUBECONFIG");
  const { clusters, users } = JSON.parse(readFileSync(join(project, "kubeconfig"), "utf8"));
  const { server: url, "certificate-authority-data": authority } = clusters[0].cluster;
  const create = async (token: string): Promise<number | undefined> => {
    const sent = request(`${url}/api/v1/namespaces/shop/configmaps`, {
      method: "POST",
      ca: Buffer.from(authority, "base64"),
      headers: { "content-type": "application/json", authorization: `Bearer ${token}` },
    });
    sent.end(JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "hello" } }));
    const [response] = await once(sent, "response");
    return response.resume().statusCode;
  };
  expect(await create("")).toBe(401);
  expect(await create(users[0].user.token)).toBe(201);
  expect(readdirSync(join(project, "data/ConfigMap/shop"))).toContain("hello.envelope");
});

test("serve keeps the token of a port across restarts", async () => {
  const [port] = await freePorts(1);
  const tokens: string[] = [];
  for (const name of ["first.kubeconfig", "second.kubeconfig"]) {
    const args = [engenhoBin, "serve", "memory:", `--port=${port}`, `--kubeconfig=${name}`];
    const server = wine.node(args, project);
    await expect.poll(() => server.output(), { timeout: 300_000 }).toContain("KUBECONFIG");
    tokens.push(JSON.parse(readFileSync(join(project, name), "utf8")).users[0].user.token);
    await server.kill();
  }
  expect(tokens).toEqual([expect.any(String), tokens[0]]);
});

test("a program's face needs its secret path, and an etcd face must be told whom to admit", async () => {
  const source = `import { createEtcdFace } from "@engenho/etcd-face";
    import { createKubeFace } from "@engenho/kube-face";
    import { createInMemoryBackend } from "@engenho/sdk";
    const store = await createInMemoryBackend();
    const refusal = await createEtcdFace(store).then(() => "none", (error) => error.name);
    const kube = await createKubeFace(store);
    const etcd = await createEtcdFace(store, { allowLocalUsers: true });
    console.log(refusal, kube.url, etcd.url);`;
  writeFileSync(join(project, "faces.mjs"), source);
  const faces = wine.node(["faces.mjs"], project);
  await expect.poll(() => faces.output(), { timeout: 300_000 }).toContain("\n");
  const [refusal, kube = "", etcd = ""] = faces.output().trim().split(" ");
  expect(refusal, faces.output()).toBe("TypeError");
  const statusAt = async (url: string) => (await fetch(`${url}/engenho/v1/snapshot`)).status;
  expect(await statusAt(kube)).toBe(200);
  expect(await statusAt(new URL(kube).origin)).toBe(403);
  expect(await statusAt(etcd)).toBe(200);
  expect(await engenho("serve", "memory:", "--protocol=etcd", "--port=0")).toEqual({
    code: 2,
    output: expect.stringContaining("--allow-local-users"),
  });
});
