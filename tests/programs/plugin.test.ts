/** Driver programs as plugins of the `engenho` command. */

import { existsSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { PluginRegistry } from "@engenho/sdk/internal";
import { engenhoBin, suiteShare } from "@engenho/testbed";
import { expect, test } from "vitest";
import { realKubectl, serve } from "../packaging/serve.ts";
import { runCommand } from "../run-command.ts";
import { exclusiveExample, python, repository, temporaryDirectory } from "./support.ts";

/** A project whose `bin` has the Python example as the plugin for `py:`. */
function project(pathEntry: (directory: string) => string) {
  const directory = temporaryDirectory();
  mkdirSync(join(directory, "bin"));
  symlinkSync(exclusiveExample, join(directory, "bin/engenho-backend-py"));
  const environment = {
    ...process.env,
    PATH: [pathEntry(directory), process.env["PATH"]].join(delimiter),
  };
  const engenho = (...args: string[]) =>
    runCommand(process.execPath, [engenhoBin, ...args], directory, environment);
  return { directory, environment, engenho };
}

test.skipIf(!realKubectl)("kubectl works on a program on PATH, and the data stays", async () => {
  const { directory, environment, engenho } = project((root) => join(root, "bin"));
  const server = await serve(
    `exec ${process.execPath} ${engenhoBin} serve py:./data --port 0`,
    directory,
    environment,
  );
  await server.kubectl("apply", "-f", join(repository, "examples/shop"));
  await server.kubectl("scale", "deployment/web", "-n", "shop", "--replicas=7");
  await server.stop();
  expect((await engenho("get", "deployments", "-n", "shop", "-s", "py:./data")).output).toContain(
    "0/7",
  );
  expect((await engenho("doctor")).output).toMatch(/^ok +py: .*engenho-backend-py \(PATH\)/m);
});

test("a cluster file routes to a program that --backend names, with paths relative to the file", async () => {
  const { directory, engenho } = project(() => "bin");
  mkdirSync(join(directory, "cluster"));
  const store = { routes: [{ kinds: ["Service"], store: "py:./services" }], otherwise: "./rest" };
  writeFileSync(
    join(directory, "cluster/cluster.yaml"),
    JSON.stringify({ faces: [{ name: "a", protocol: "kubernetes", store }] }),
  );
  const apply = ["apply", "-f", join(repository, "examples/shop"), "-s", "cluster/cluster.yaml"];
  // A relative entry of PATH is not searched.
  expect(await engenho(...apply)).toMatchObject({
    code: 1,
    output: expect.stringContaining("unknown scheme"),
  });
  expect(await engenho(...apply, "--backend", "py=bin/engenho-backend-py")).toMatchObject({
    code: 0,
  });
  expect(existsSync(join(directory, "cluster/services/store.db"))).toBe(true);
});

test("a program joins interop and the test of a mix, on scratch stores that are removed", async () => {
  const [directory, TMPDIR] = [temporaryDirectory(), temporaryDirectory()];
  const environment = {
    ...process.env,
    PATH: [dirname(python), process.env["PATH"]].join(delimiter),
    TMPDIR,
    XDG_CACHE_HOME: temporaryDirectory(),
    ENGENHO_BACKENDS: `py=${exclusiveExample}`,
  };
  const suite = (...args: string[]) =>
    runCommand(process.execPath, [engenhoBin, "test", ...args], directory, environment);
  const store = { routes: [{ kinds: ["ConfigMap"], store: "py:./data" }], otherwise: "./rest" };
  const faces = [{ name: "a", protocol: "kubernetes", store }];
  writeFileSync(join(directory, "mix.yaml"), JSON.stringify({ faces }));
  mkdirSync(join(directory, "data"));

  const passed = { code: 0, output: expect.not.stringContaining("as root") };
  expect(await suite("interop", "py:./data", "dir:./rest")).toMatchObject(passed);
  expect(await suite("mix.yaml", "--smoke", ...suiteShare())).toMatchObject(passed);
  expect(readdirSync(directory, { recursive: true })).toEqual(["data", "mix.yaml"]);
  expect(readdirSync(TMPDIR).filter((name) => name.startsWith("engenho"))).toEqual([]);
  const refused = { code: 1, output: expect.stringContaining("use --exec") };
  expect(await suite("py:./data")).toMatchObject(refused);
});

test("a program's hooks refuse a server, and remove no other directory than a scratch store", async () => {
  const directory = temporaryDirectory();
  const registry = new PluginRegistry({
    from: import.meta.url,
    backends: [`py=${exclusiveExample}`],
  });
  const { testing } = (await registry.resolve(`py:${directory}`)).plugin;
  expect(() => testing?.scratch("py://127.0.0.1/shop", "one")).toThrow("--exec and --address");
  for (const path of [directory, join(directory, "engenho-scratch-one")]) {
    mkdirSync(path, { recursive: true });
    await expect(testing?.destroy(`py:${path}`)).rejects.toThrow("not the address of a scratch");
    expect(existsSync(path)).toBe(true);
  }
});
