/** The packages work when esbuild bundles them into one ESM file. */

import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import { expect, onTestFinished, test } from "vitest";
import { runCommand } from "../run-command.ts";

/** Bundles a program and runs it outside the repository, where no package is installed. */
async function runBundled(contents: string, banner = ""): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-bundle-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  await build({
    stdin: { contents, resolveDir: import.meta.dirname },
    outfile: join(directory, "app.mjs"),
    banner: { js: banner },
    bundle: true,
    platform: "node",
    format: "esm",
  });
  return (await runCommand(process.execPath, ["app.mjs"], directory)).output;
}

test("the SDK runs as it is", async () => {
  const program = `
    import { createInMemoryBackend } from "@engenho/sdk";
    const store = await createInMemoryBackend();
    const manifest = "apiVersion: v1\\nkind: ConfigMap\\nmetadata: {name: a}\\n";
    await store.apply("yaml", new TextEncoder().encode(manifest));
    await store.restore(await store.snapshot());
    console.log(store.resourceCount());`;
  expect(await runBundled(program)).toBe("1\n");
});

test("the SDK's main entry bundles for a browser, without warnings", async () => {
  const stdin = { contents: 'export * from "@engenho/sdk";', resolveDir: import.meta.dirname };
  const { warnings } = await build({ stdin, bundle: true, format: "esm", write: false });
  expect(warnings).toEqual([]);
});

test("backend-raft runs with the banner from its page", async () => {
  const page = await readFile(join(import.meta.dirname, "../../docs/backends/etcd.md"), "utf8");
  const [, banner] = /^(import \{ createRequire .*)$/m.exec(page) ?? [];
  const program = `
    import { createRaftBackend } from "@engenho/backend-raft";
    await createRaftBackend({ endpoints: [] }).catch((error) => console.log(error.message));`;
  expect(await runBundled(program, banner)).toMatch(/^.*endpoints.*\n$/);
});
