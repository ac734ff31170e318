/**
 * A project outside the repository, made from the packed packages: its backend needs no build step.
 */

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { runCommand } from "../run-command.ts";
import { mapBackend } from "./map-backend.ts";
import { commandPart } from "./suite-part.ts";

const modules = join(import.meta.dirname, "../../node_modules");
let project: string;

beforeAll(async () => {
  project = await mkdtemp(join(tmpdir(), "engenho-outside-"));
  const dependencies = inject("packedPackages")
    .filter(({ name }) => ["@engenho/sdk", "@engenho/conformance", "@engenho/faces"].includes(name))
    .map(({ name, tarball }) => [name, `file:${tarball}`]);
  const manifest = {
    private: true,
    type: "module",
    dependencies: Object.fromEntries(dependencies),
  };
  await writeFile(join(project, "package.json"), JSON.stringify(manifest));
  await writeFile(join(project, "my-backend.ts"), mapBackend);
  const args = ["install", "--prefer-offline", "--no-audit", "--no-fund"];
  const { code, output } = await runCommand("npm", args, project);
  if (code !== 0) throw new Error(`npm install failed:\n${output}`);
});

afterAll(() => rm(project, { recursive: true, force: true }));

test("its types are right for a strict user without the sources", async () => {
  const args = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2024"];
  const types = ["--types", "node", "--typeRoots", join(modules, "@types")];
  const { code, output } = await runCommand("tsc", [...args, ...types, "my-backend.ts"], project);
  expect(code, output).toBe(0);
});

test("a store binds to a tracing channel", async () => {
  const source = `import { AsyncLocalStorage } from "node:async_hooks";
import { backendChannels } from "@engenho/sdk/tracing";
export const exported = backendChannels.get;
const storage = new AsyncLocalStorage<string>();
backendChannels.get.start.bindStore(storage, ({ verb }) => verb);
// @ts-expect-error
backendChannels.get.start.bindStore(storage, ({ absent }) => absent);
`;
  await writeFile(join(project, "traced.ts"), source);
  const args = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2024"];
  const types = ["--types", "node", "--typeRoots", join(modules, "@types")];
  const { code, output } = await runCommand(
    "tsc",
    [...args, ...types, "--declaration", "traced.ts"],
    project,
  );
  expect(code, output).toBe(0);
});

test("the SDK's types need neither @types/node nor a newer lib", async () => {
  const source = `import { createInMemoryBackend, type StoreBackend } from "@engenho/sdk";
import { raftStub } from "@engenho/sdk/stub";
import { loadSnapshot } from "@engenho/sdk/sealed";
const store: StoreBackend = await createInMemoryBackend();
await loadSnapshot(store, raftStub().name);
await store[Symbol.asyncDispose]();
`;
  await writeFile(join(project, "without-node.ts"), source);
  const args = [
    "--noEmit",
    "--strict",
    "--module",
    "nodenext",
    "--target",
    "es2024",
    "--types",
    "",
  ];
  const { code, output } = await runCommand("tsc", [...args, "without-node.ts"], project);
  expect(code, output).toBe(0);
});

test("each stub starts in a cluster with its face, and rejects calls", async () => {
  const source = `import { Cluster, faces, prescribedHomelab, topologies } from "@engenho/faces";
import * as stubs from "@engenho/sdk/stub";
const ref = { kind: "Pod", name: "web" };
for (const [face, stub] of [
  [faces.pureRaft("a"), stubs.raftStub()],
  [faces.kubernetes("b"), stubs.kubeApiserverStub()],
  [faces.nomad("c"), stubs.nomadHttpStub()],
  [faces.systemd("d"), stubs.systemdDbusStub()],
  [faces.bareMetalSupervisor("e"), stubs.supervisedSystemdStub()],
] as const) {
  const builder = Cluster.builder().strategy(prescribedHomelab).topology(topologies.quorum3M);
  const cluster = await builder.face(face).withFaceBackend(stub).start();
  const calls = [cluster.get(ref, "yaml"), stub.get(ref, "yaml"), stub.get()];
  console.log(...(await Promise.all(calls.map((call) => call.catch((error) => error.code)))));
}
`;
  await writeFile(join(project, "stubs.ts"), source);
  const args = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2024"];
  const checked = await runCommand("tsc", [...args, "stubs.ts"], project);
  expect(checked.code, checked.output).toBe(0);
  const { output } = await runCommand(process.execPath, ["stubs.ts"], project);
  expect(output).toBe("unsupported unsupported unsupported\n".repeat(5));
});

test("its backend passes `conformance ./my-backend.ts`", async () => {
  const args = ["./my-backend.ts", "--report", "reports", ...commandPart];
  const { code, output } = await runCommand("node_modules/.bin/conformance", args, project);
  expect(code, output).toBe(0);
  // The HTML report needs the package's style and script files, which the compiler does not emit.
  expect(output).toContain("Report: reports/conformance.html");
  expect(existsSync(join(project, "reports/conformance.html"))).toBe(true);
});
