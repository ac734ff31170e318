/** An install by git URL, and the Redis example as a plugin of that project. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { serverForTests, startValkey, valkey, type Valkey } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { copyRepository } from "../../tools/workspace/copy-repository.ts";
import { runCommand } from "../run-command.ts";
import { codeBlocks } from "../../tools/workspace/code-blocks.ts";
import { fetchNode, fetchOldNode } from "./fetch-node.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";
import { fetchNpm } from "./newest-npm.ts";
import { mapBackend } from "./map-backend.ts";
import { realKubectl, serve } from "./serve.ts";
import { commandPart, partVerdict, withPart } from "./suite-part.ts";

const repository = join(import.meta.dirname, "../..");
const page = codeBlocks(readFileSync(join(repository, "docs/installing.md"), "utf8"));
const install = page.find(({ code }) => code.includes("git+file:"))?.code ?? "";
const commitAll = `git init --quiet && git add --all
  git -c user.name=test -c user.email=test@example.com commit --quiet --message=test`;
const redisServer = await serverForTests(valkey);

// Only for an installation that hangs. It compiles and packs everything while other tests share the
// cores.
const timeout = 1_800_000;

let place: string;
let project: string;
let environment: NodeJS.ProcessEnv;

async function shell(script: string, cwd = project): Promise<string> {
  const { code, output } = await runCommand("bash", ["-euc", script], cwd, environment, timeout);
  expect(code, `${script}\n${output}`).toBe(0);
  return output;
}

beforeAll(async () => {
  place = await mkdtemp(join(tmpdir(), "engenho-git-"));
  project = join(place, "project");
  await mkdir(project);
  const newcomers = await newcomersEnvironment();
  environment = {
    ...newcomers,
    NODE_OPTIONS: undefined,
    npm_config_prefer_offline: "true",
    npm_config_audit: "false",
  };
  await copyRepository(repository, join(place, "clone"));
  await shell(commitAll, join(place, "clone"));
  await shell(`
    npm() { ${process.execPath} ${fetchNpm(place)} "$@"; }
    npm init --yes
    ${install.replace("/path/to/engenho-backends", join(place, "clone"))}`);
  await writeFile(join(project, "my-backend.ts"), mapBackend);
}, timeout);

afterAll(() => rm(place, { recursive: true, force: true }));

// From 11.9 to 11.12, npm takes every git dependency for an indirect one.
test.for(["10.9.4", "11.12.1"])("the manual's command also works on npm %s", async (version) => {
  const root = join(place, version);
  const [tiny, user] = [join(root, "tiny"), join(root, "user")];
  for (const directory of [tiny, user]) await mkdir(directory, { recursive: true });
  await writeFile(join(tiny, "package.json"), JSON.stringify({ name: "tiny", version: "1.0.0" }));
  await shell(commitAll, tiny);
  const command = install.split("\n").find((line) => line.startsWith("npm install")) ?? "";
  const script = `npm() { ${process.execPath} ${fetchNpm(root, version)} "$@"; }
    npm init --yes
    ${command.replace("/path/to/engenho-backends", tiny)}`;
  await shell(script, user);
  expect(existsSync(join(user, "node_modules/tiny/package.json"))).toBe(true);
});

test("it adds both commands", () => {
  const commands = readdirSync(join(project, "node_modules/.bin"));
  expect(commands).toEqual(expect.arrayContaining(["conformance", "engenho"]));
});

test("a backend in one file passes the suite unchanged", async () => {
  expect(await shell(withPart("npx conformance ./my-backend.ts"))).toContain("Conformant");
});

test.skipIf(!realKubectl)("a backend in one file answers kubectl", async () => {
  const command = "npx engenho serve mine: --backend mine=./my-backend.ts --port 0";
  const server = await serve(command, project, environment);
  await server.kubectl("create", "configmap", "hello");
  expect(await server.kubectl("get", "configmaps")).toContain("hello");
  await server.stop();
  expect(existsSync(server.kubeconfig)).toBe(false);
});

test("--help names the folder of the manual", async () => {
  const manual = /^ +(\S+\/docs)$/m.exec(await shell("npx conformance --help"))?.[1] ?? "";
  expect(readFileSync(join(manual, "hooks.md"), "utf8")).toContain("`destroy(address)`");
});

test("conformance init writes a package that installs without the git URL", async () => {
  const made = join(place, "made");
  await shell(`npx conformance init ${made}`);
  const script = withPart("npm install --no-fund\nnpx conformance ./conformance.ts");
  expect(await shell(script, made)).toContain("Conformant");
});

test("the libraries are subpaths with types, and the documented paths make @engenho/* resolve", async () => {
  const program = `import { createFsBackend } from "engenho-backends/backend-fs";
    import type { StoreBackend } from "engenho-backends/sdk";
    const store: StoreBackend = await createFsBackend({ root: "library" });
    console.log(store.name);
    await store.close();`;
  await writeFile(join(project, "library.mts"), program);
  expect(await shell(`${process.execPath} library.mts`)).toBe("filesystem\n");

  const documented = JSON.parse(page.find(({ language }) => language === "json")?.code ?? "");
  const compilerOptions = {
    ...documented.compilerOptions,
    noEmit: true,
    strict: true,
    module: "nodenext",
    types: ["node"],
    typeRoots: [join(repository, "node_modules/@types")],
  };
  await writeFile(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const { code, output } = await runCommand("tsc", ["--project", "."], project);
  expect(code, output).toBe(0);
  // The commands must also work with that tsconfig.json, which tsx reads.
  await shell("npx engenho doctor mine: --backend mine=./my-backend.ts");
});

test.each([
  "node_modules/.bin/engenho",
  "node_modules/.bin/conformance",
  "node_modules/engenho-backends/dist/node_modules/@engenho/backend-fs/dist/cli/bin.js",
])("on a Node that cannot parse the packages, %s refuses in one line", async (program) => {
  const node = fetchNode(`node-linux-${process.arch}@20.20.0`);
  const { code, output } = await runCommand(node, [program, "--help"], project, environment);
  expect(code).not.toBe(0);
  expect(output).toMatch(/^.*Node 26 or later is required.*\n$/);
});

test("on an old Node, a library refuses before it creates anything", async () => {
  const program = `import { createFsBackend } from "engenho-backends/backend-fs";
    await createFsBackend({ root: "too-old" });`;
  const args = ["--input-type=module", "--eval", program];
  const { output } = await runCommand(fetchOldNode(), args, project, environment);
  expect(output).toContain("Node 26 or later is required");
  expect(existsSync(join(project, "too-old"))).toBe(false);
});

describe.skipIf(!redisServer || !realKubectl)("with the Redis example installed", () => {
  let redis: Valkey;
  let url: string;

  /** The server's reply to `KEYS *`, as sorted lines. */
  async function keys(): Promise<readonly string[]> {
    const reply = await text(
      connect(redis.port, "127.0.0.1").end("AUTH hunter2\r\nKEYS *\r\nQUIT\r\n"),
    );
    return reply
      .split("\r\n")
      .filter((line) => line.startsWith("engenho:"))
      .toSorted();
  }

  beforeAll(async () => {
    if (redisServer === undefined) return;
    redis = await startValkey(redisServer, ["--requirepass", "hunter2"]);
    url = `redis://127.0.0.1:${redis.port}`;
    environment["REDISCLI_AUTH"] = "hunter2";
    // The tests above cover npx, which takes longer than these commands.
    environment["PATH"] += delimiter + join(project, "node_modules/.bin");
    // Unpacked by hand: another npm install would build the git dependency again.
    const plugin = join(project, "node_modules/engenho-backend-redis");
    await shell(
      `mkdir ${plugin} && tar -xzf "$(npm pack --silent ${place}/clone/examples/redis)" -C ${plugin} --strip-components=1`,
    );
    await shell(
      `mkdir ${plugin}/node_modules && ln -s ${repository}/examples/redis/node_modules/ioredis ${plugin}/node_modules`,
    );
  });

  afterAll(() => redis?.close());

  test("every command works on it", async () => {
    const store = `${url}/shop`;
    expect(await shell("engenho doctor")).toMatch(/^ok +redis: .*engenho-backend-redis/m);
    await shell(`engenho apply -f ${repository}/examples/shop --store ${store}`);
    const server = await serve(`engenho serve ${store} --port 0`, project, environment);
    await server.kubectl("scale", "deployment/web", "-n", "shop", "--replicas=7");
    // The store is shared, so other commands open it while it is served.
    expect(await shell(`engenho get deployments -n shop --store ${store}`)).toContain("0/7");
    await server.stop();
    await shell(`
      engenho copy ${store} ./copy
      engenho diff ${store} ./copy
      engenho snapshot ${store} shop.snapshot
      engenho restore ${url}/restored shop.snapshot
      engenho diff ${url}/restored ./copy`);
  });

  test("a cluster file routes to it", async () => {
    const store = { routes: [{ kinds: ["Service"], store: `${url}/routed` }], otherwise: "./rest" };
    const faces = [{ name: "shop", protocol: "kubernetes", store }];
    await writeFile(join(project, "cluster.yaml"), JSON.stringify({ faces }));
    await shell(`engenho apply -f ${repository}/examples/shop --store cluster.yaml`);
    expect(await shell(`engenho get services -n shop --store ${url}/routed`)).toContain("web");
    expect(existsSync(join(project, "rest/Deployment"))).toBe(true);
    expect(existsSync(join(project, "rest/Service"))).toBe(false);
  });

  test("conformance tests it by its address, and leaves the server as it was", async () => {
    const before = await keys();
    expect(before).toContain("engenho:shop:entries");
    const output = await shell(
      `conformance ${url}/shop ${commandPart.map((word) => `'${word}'`).join(" ")}`,
    );
    // The example's own test runs more requirements.
    expect(output).toContain(`${partVerdict}: redis://`);
    expect(await keys()).toEqual(before);
    await shell(`engenho diff ${url}/shop ./copy`);
  });
});
