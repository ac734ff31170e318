/** How the packed suite loads plugins and subjects in projects that have habits of their own. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from "vitest";
import { runOrThrow } from "../../tools/workspace/run-or-throw.ts";
import { type CommandResult, runCommand } from "../run-command.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";

type Files = Readonly<Record<string, string>>;

let project: string;
let environment: NodeJS.ProcessEnv;
let bin: string;

beforeAll(async () => {
  project = await mkdtemp(join(tmpdir(), "engenho-loading-"));
  environment = { ...(await newcomersEnvironment()), NODE_OPTIONS: undefined };
  bin = join(project, "node_modules/@engenho/conformance/dist/cli/bin.js");
  await writeFile(join(project, "package.json"), '{ "private": true, "type": "module" }');
  const tarballs = inject("packedPackages")
    .filter(({ name }) => name === "@engenho/sdk" || name === "@engenho/conformance")
    .map(({ tarball }) => tarball);
  const options = ["--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts"];
  await runOrThrow("npm", ["install", ...options, ...tarballs], project, environment);
});

afterAll(() => rm(project, { recursive: true, force: true }));

/** A plugin that rewrites one file in place, so that DUR-002 passes and DUR-026 fails. */
const plugin = `
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { deserialize, serialize } from "node:v8";
import { createBackend, referenceKey } from "@engenho/sdk";

function open(path: string) {
  const bytes = existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
  const entries = bytes.length > 0 ? deserialize(bytes) : new Map();
  const save = async () => writeFileSync(path, serialize(entries));
  const load = () => [...entries.values()].map((e) => ({ ...e, envelope: Uint8Array.from(e.envelope) }));
  const driver = {
    load: async () => ({ entries: load() }),
    put: ({ ref, envelope }) => (entries.set(referenceKey(ref), { ref, envelope }), save()),
    remove: (ref) => (entries.delete(referenceKey(ref)), save()),
    close: async () => {},
  };
  globalThis.onOpen?.();
  return createBackend(driver, { name: "mine", capabilities: { durability: "process" } });
}

export const plugin = {
  version: 1,
  parse: (address: string) => ({ key: address, open: () => open(address.slice(5)) }),
  testing: {
    scratch: (address: string, name: string) => address + name,
    destroy: async (address: string) => rmSync(address.slice(5), { force: true }),
  },
};
`;

/** Like reflect-metadata, it throws a bare TypeError if it is compiled as a standard decorator. */
const decorated = `
function column(target: unknown, _name: unknown) {
  if (target === undefined) throw new TypeError();
}
export class Row {
  @column key!: string;
}
`;

const aliased = 'import "@/lib";\n';
const paths = (target: string): object => ({ paths: { "@/*": [target] } });
const decorators = { experimentalDecorators: true };
const tsconfig = (compilerOptions: object): string => JSON.stringify({ compilerOptions });

async function write(files: Files): Promise<string> {
  const directory = await mkdtemp(join(project, "case-"));
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(directory, name)), { recursive: true });
    await writeFile(join(directory, name), text);
  }
  return directory;
}

function argumentsFor(filter: string): string[] {
  return [bin, "mine:x", "--backend", "mine=./pkg/src/plugin.ts", "--quick", "--filter", filter];
}

async function run(files: Files, filter: string): Promise<CommandResult> {
  return await runCommand(process.execPath, argumentsFor(filter), await write(files), environment);
}

describe("from the directory above a plugin's package", () => {
  const needsBoth = {
    "pkg/src/plugin.ts": aliased + plugin + decorated,
    "pkg/src/lib.ts": "export {};",
  };
  const own = { "pkg/tsconfig.json": tsconfig({ ...paths("./src/*"), ...decorators }) };
  const root = { "tsconfig.json": tsconfig({ ...paths("./pkg/src/*"), ...decorators }) };

  test.each([
    ["an ES module", {}],
    ["CommonJS", { "pkg/package.json": "{}" }],
    ["paths in the project too", { "tsconfig.json": tsconfig(paths("./pkg/src/*")) }],
  ])("its own tsconfig applies, also in workers and children: %s", async (_, files) => {
    const directory = await write({ ...needsBoth, ...own, ...files });
    const args = [...argumentsFor("CORE-100,DUR-002"), "--workers", "2"];
    const { code, output } = await runCommand(process.execPath, args, directory, environment);
    expect(code, output).toBe(0);
  });

  test.each([
    ["lacks the aliases", tsconfig(decorators)],
    ["leads the aliases elsewhere", tsconfig({ ...paths("./other/*"), ...decorators })],
    ["lacks the decorators", tsconfig(paths("./src/*"))],
    ["extends a missing file", '{ "extends": "./missing.json" }'],
  ])("the working directory's applies if its own %s", async (_, text) => {
    const files = { ...needsBoth, ...root, "pkg/tsconfig.json": text };
    const { code, output } = await run(files, "CORE-100");
    expect(code, output).toBe(0);
  });
});

test.each([
  ["dist/plugin.js", { outDir: "dist", paths: { client: ["./client.d.ts"] } }],
  ["dist/plugin.js", { outDir: "dist", baseUrl: "./sources" }],
  ["dist/plugin.js", { noEmit: true, paths: { client: ["./sources/client.ts"] } }],
  ["dist/plugin.js", { baseUrl: "./sources", paths: { fs: ["../client.d.ts"] } }],
  ["src/plugin.ts", { paths: { client: ["./client.d.ts"] } }],
])("%s imports the installed package despite %j", async (file, options) => {
  const directory = await write({
    "pkg/tsconfig.json": tsconfig(options),
    "pkg/client.d.ts": "export declare class Client {}",
    "pkg/sources/client.ts": "export {};",
    "pkg/node_modules/client/index.js": "exports.Client = class {};",
    [`pkg/${file}`]: `import { Client } from "client"; new Client();${plugin.replaceAll(": string", "")}`,
  });
  const args = [bin, "mine:x", "--backend", `mine=./pkg/${file}`, "--filter", "CORE-001"];
  const { code, output } = await runCommand(process.execPath, args, directory, environment);
  expect(code, output).toBe(0);
});

test.each([
  ["an ES module", "plugin.ts", {}],
  ["CommonJS", "plugin.ts", { "pkg/package.json": "{}" }],
  ["JavaScript", "plugin.js", { "pkg/base.json": `{ "include": ["\${configDir}/src"] }` }],
])("an alias for a package's types spares the other settings: %s", async (_, file, files) => {
  const aliases = { "@/*": ["./src/*"], client: ["./client.d.ts"] };
  const directory = await write({
    "pkg/base.json": "{}",
    ...files,
    "pkg/tsconfig.json": JSON.stringify({
      extends: "./base.json",
      compilerOptions: { paths: aliases, ...decorators },
    }),
    "pkg/client.d.ts": "export declare class Client {}",
    "pkg/node_modules/client/index.js": "exports.Client = class {};",
    "pkg/src/lib.ts": `import { Client } from "client"; new Client();${decorated}`,
    [`pkg/src/${file}`]: aliased + plugin.replaceAll(": string", ""),
  });
  const args = [bin, "mine:x", "--backend", `mine=./pkg/src/${file}`, "--filter", "CORE-001"];
  const { code, output } = await runCommand(process.execPath, args, directory, environment);
  expect(code, output).toBe(0);
});

test("a scheme that ends like the name of a secret stays in repeat commands", async () => {
  const directory = await write({ "p.ts": plugin.replace("entries.delete", "entries.has") });
  const args = [bin, "akey:x", "--backend", "akey=./p.ts", "--quick", "--filter", "CORE-100"];
  const { output } = await runCommand(process.execPath, args, directory, environment);
  expect(output).toMatch(/--backend '?akey=\.\/p\.ts/);
});

test("a tsconfig for tests does not take the decorators from the package's source", async () => {
  const directory = await write({
    "tsconfig.json": JSON.stringify({ compilerOptions: decorators, include: ["src"] }),
    "src/plugin.ts": plugin + decorated,
    "test/tsconfig.json": '{ "extends": "../tsconfig.json", "include": ["."] }',
    "test/plugin.ts": 'export { plugin } from "../src/plugin.ts";',
  });
  const args = [bin, "mine:x", "--backend", "mine=./test/plugin.ts", "--filter", "CORE-100"];
  const { code, output } = await runCommand(process.execPath, args, directory, environment);
  expect(code, output).toBe(0);
});

test("a package's tsconfig that adds nothing leaves its sibling the decorators", async () => {
  const { code, output } = await run(
    {
      "tsconfig.json": tsconfig(decorators),
      "pkg/package.json": '{ "type": "module" }',
      "pkg/tsconfig.json": '{ "extends": "../tsconfig.json", "include": ["src"] }',
      "pkg/src/plugin.ts": `import "../../sibling/row.ts";${plugin}`,
      "sibling/row.ts": decorated,
    },
    "CORE-100",
  );
  expect(code, output).toBe(0);
});

test("a plugin that changes the working directory passes in workers and children", async () => {
  const moving = 'process.chdir("pkg");';
  const directory = await write({ "pkg/src/plugin.ts": moving + plugin });
  const args = [...argumentsFor("CORE-100,DUR-002"), "--workers", "2"];
  const { code, output } = await runCommand(process.execPath, args, directory, environment);
  expect(code, output).toBe(0);
});

test.each<[string, Files, RegExp]>([
  [
    "an error without a message",
    { "pkg/src/plugin.ts": decorated },
    /failed to load: TypeError at column \(.*plugin\.ts:3/,
  ],
  [
    "a sibling package's aliases",
    {
      "pkg/src/plugin.ts": 'import "../../sibling/index.ts";',
      "pkg/tsconfig.json": tsconfig(decorators),
      "sibling/index.ts": aliased,
      "sibling/tsconfig.json": tsconfig(paths("./*")),
    },
    /'@\/lib'.*with \S+pkg\/tsconfig.json, and not with \S+sibling\/tsconfig.json: set TSX_TSCONFIG/,
  ],
  [
    "decorators that need metadata",
    {
      "pkg/src/plugin.ts": 'throw new Error("the column has no type");',
      "pkg/tsconfig.json": tsconfig({ ...decorators, emitDecoratorMetadata: true }),
    },
    /the column has no type; tsx ignores emitDecoratorMetadata/,
  ],
  [
    "top-level await in CommonJS",
    { "pkg/src/plugin.ts": "export default await 1;", "pkg/package.json": "{}" },
    /Top-level await .* end the name of that file with \.mts/,
  ],
])("a failure to load names its reason: %s", async (_, files, reason) => {
  const { code, output } = await run(files, "CORE-100");
  expect(output).toMatch(reason);
  expect(output.trimEnd()).not.toContain("\n");
  expect(code).toBe(2);
});

test("a CommonJS plugin learns the current requirement", async () => {
  const logging = `import { currentRequirement } from "@engenho/conformance";
    globalThis.onOpen = () => console.log("opened for", currentRequirement());`;
  const files = { "pkg/src/plugin.ts": logging + plugin, "pkg/package.json": "{}" };
  expect((await run(files, "CORE-100")).output).toContain("opened for CORE-100");
});

test("under node --watch, a kill still empties a store", async () => {
  const cwd = await write({ "pkg/src/plugin.ts": plugin });
  const args = ["--watch", ...argumentsFor("DUR-026")];
  const watching = spawn(process.execPath, args, { cwd, env: environment });
  const closed = once(watching, "close");
  onTestFinished(async () => {
    watching.kill();
    await closed;
  });
  let output = "";
  watching.stdout.on("data", (data: Buffer) => (output += data.toString()));
  await expect.poll(() => output, { timeout: 120_000 }).toMatch(/Waiting for file changes/);
  expect(output).toMatch(/the process was killed .* the store lacks/);
});
