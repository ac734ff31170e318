/**
 * Runs `conformance init` from the tarballs, then builds, tests and serves the package that it
 * creates.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from "vitest";
import { type CommandResult, runCommand } from "../run-command.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";
import { commandPart, partVerdict, vitestPart } from "./suite-part.ts";

const npmInstall = ["install", "--prefer-offline", "--no-audit", "--no-fund"];

let project: string;
let made: string;
/** A clone of the new package in another place, as its CI workflow gets one. */
let checkout: string;
let environment: NodeJS.ProcessEnv;

beforeAll(async () => {
  project = await mkdtemp(join(tmpdir(), "engenho-init-"));
  made = join(project, "my-backend");
  environment = await newcomersEnvironment();
  await writeFile(join(project, "package.json"), '{ "private": true, "type": "module" }');
  const wanted = new Set([
    "sdk",
    "conformance",
    "cli",
    "backend-fs",
    "faces",
    "kube-face",
    "etcd-face",
  ]);
  const tarballs = inject("packedPackages")
    .filter(({ name }) => wanted.has(name.slice("@engenho/".length)))
    .map(({ tarball }) => tarball);
  await expectToRun("npm", [...npmInstall, ...tarballs], project);
  await expectToRun("npx", ["conformance", "init", "my-backend"], project);
  await expectToRun("npm", npmInstall, made);
  checkout = await mkdtemp(join(tmpdir(), "engenho-checkout-"));
  const commit = "git -c user.name=test -c user.email=test@example.com commit --message=test";
  const script = `git init && git add --all && ${commit} && git clone . ${checkout}`;
  await expectToRun("sh", ["-c", script], made);
  await expectToRun("npm", ["ci", ...npmInstall.slice(1)], checkout);
});

afterAll(async () => {
  for (const path of [project, checkout]) await rm(path, { recursive: true, force: true });
});

test("depends on the two packages that it needs, and has their tarballs", () => {
  const { devDependencies } = JSON.parse(readFileSync(join(checkout, "package.json"), "utf8"));
  expect(Object.entries(devDependencies).filter(([name]) => name.startsWith("@engenho/"))).toEqual([
    ["@engenho/sdk", expect.stringMatching(/^file:vendor\//)],
    ["@engenho/conformance", expect.stringMatching(/^file:vendor\//)],
  ]);
  expect(readdirSync(join(checkout, "vendor"))).toHaveLength(2);
  expect(readFileSync(join(checkout, "package-lock.json"), "utf8")).not.toContain("file:..");
});

test("has the manual, where its README says", () => {
  const readme = readFileSync(join(checkout, "README.md"), "utf8");
  const manual = /The manual is in `(.+)`/.exec(readme)?.[1] ?? "";
  expect(readdirSync(join(checkout, manual))).toContain("hooks.md");
});

test("is built by npm install", () => {
  expect(existsSync(join(made, "dist/index.d.ts"))).toBe(true);
  expect(readFileSync(join(made, "dist/open.js"), "utf8")).toContain('from "./driver.js"');
});

test("once installed, is found by its scheme in both commands", async () => {
  await expectToRun("npm", [...npmInstall, "./my-backend"], project);
  const bin = join(project, "node_modules/.bin");
  const { output } = await expectToRun(
    process.execPath,
    [join(bin, "conformance"), "my-backend:demo", ...commandPart],
    project,
  );
  expect(output).toContain(`${partVerdict}: my-backend:demo.`);

  const server = spawn(
    process.execPath,
    [join(bin, "engenho"), "serve", "my-backend:demo", "--port", "0"],
    { cwd: project, env: environment },
  );
  const closed = once(server, "close");
  onTestFinished(async () => {
    server.kill();
    await closed;
  });
  const url = await new Promise<string>((resolve, reject) => {
    let printed = "";
    for (const stream of [server.stdout, server.stderr]) {
      stream.on("data", (data: Buffer) => {
        printed += data.toString();
        const found = /http:\/\/127\.0\.0\.1:\d+(?=\D)/.exec(printed);
        if (found !== null) resolve(found[0]);
      });
    }
    void closed.then(() => reject(new Error(`serve exited:\n${printed}`)));
  });
  const response = await fetch(`${url}/api/v1/namespaces/default/configmaps`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "hello" } }),
  });
  expect(response.status).toBe(201);
});

describe("in a fresh checkout", () => {
  test.each([
    ["its types are right", ["run", "check"], ""],
    ["its tests pass", ["test", "--", ...vitestPart], "passed"],
    [
      "it is conformant",
      ["run", "conformance", "--", ...commandPart],
      `${partVerdict}: my-backend.`,
    ],
  ])("%s: npm %j", async (_, args, shown) => {
    const { output } = await expectToRun("npm", args, checkout);
    expect(output).toContain(shown);
  });
});

test("pnpm installs it, and asks no registry for the kit", async () => {
  const requests: unknown[] = [];
  const registry = createServer((request, response) => {
    requests.push(request.url);
    response.writeHead(404).end();
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void registry.close());
  await once(registry, "listening");
  const { port } = registry.address() as AddressInfo;
  const clone = await mkdtemp(join(tmpdir(), "engenho-pnpm-"));
  onTestFinished(() => rm(clone, { recursive: true }));
  await expectToRun("git", ["clone", made, "."], clone);
  await writeFile(join(clone, ".npmrc"), `@engenho:registry=http://127.0.0.1:${port}/\n`);
  const pnpm = join(import.meta.dirname, "../../node_modules/.bin/pnpm");
  await expectToRun(pnpm, ["install", "--prefer-offline"], clone);
  await expectToRun(pnpm, ["test", "--testNamePattern", "CORE-001|DUR-002"], clone);
  expect(requests).toEqual([]);
});

test("a second init in the same directory is refused and changes nothing", async () => {
  const before = readFileSync(join(made, "src/driver.ts"));
  const { code, output } = await runCommand(
    "npx",
    ["conformance", "init", "my-backend"],
    project,
    environment,
  );
  expect(code).toBe(2);
  expect(output).toContain("is not empty");
  expect(readFileSync(join(made, "src/driver.ts"))).toEqual(before);
});

async function expectToRun(
  file: string,
  args: readonly string[],
  cwd: string,
  inEnvironment: NodeJS.ProcessEnv = environment,
): Promise<CommandResult> {
  const result = await runCommand(file, args, cwd, inEnvironment);
  if (result.code !== 0) throw new Error(`${file} ${args.join(" ")} fails:\n${result.output}`);
  return result;
}
