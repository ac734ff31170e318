/** Each way from an address to the terminal or a record masks the password. */

import { randomUUID } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { inspect } from "node:util";
import { PluginRegistry } from "@engenho/sdk/internal";
import { expect, test } from "vitest";
import { readClusterFile } from "../src/cluster-file/read-cluster-file.ts";
import type { Terminal } from "../src/command.ts";
import { layoutsOf } from "../src/mix/record.ts";
import type { Layout } from "../src/mix/rules/layout.ts";
import { withoutSecrets } from "../src/terminal/secrets.ts";
import { runCommand } from "./run-command.ts";
import { engenho, fileWith, temporaryDirectory } from "./support.ts";

const silent: Terminal = {
  print() {},
  log() {},
  environment: {},
  untilInterrupted: async () => {},
};

/** A process masks every address that it has seen, so each test needs a password of its own. */
function newAddress(): { readonly address: string; readonly password: string } {
  const password = randomUUID();
  return { address: `mine://app:${password}@host`, password };
}

/** Returns the value of `--backend` for a plugin whose `parse` has this body. */
async function pluginWith(body: string): Promise<string> {
  const sdk = new URL("../../sdk/src/index.ts", import.meta.url);
  const source = `import { BackendError, createInMemoryBackend } from ${JSON.stringify(sdk)};
    export const plugin = {
      version: 1,
      parse(address) {
        const refusal = new URL(address).password + " was refused";
        ${body}
      },
    };`;
  return `mine=${await fileWith("plugin.mjs", source)}`;
}

test.for([
  "throw new Error(refusal)",
  "throw new BackendError('invalid_reference', refusal)",
  "return { key: 'a', open() { throw new Error(refusal) } }",
])("the error of a plugin has no password, even in its cause: %s", async (body) => {
  const { address, password } = newAddress();
  const registry = new PluginRegistry({
    from: import.meta.url,
    backends: [await pluginWith(body)],
  });
  const printed = await registry
    .resolve(address)
    .then(({ location }) => location.open({ create: true, defaultNamespace: "default" }))
    .catch(inspect);
  expect(printed).toContain("*** was refused");
  expect(printed).not.toContain(password);
});

test("doctor masks the error of an open store", async () => {
  const { address, password } = newAddress();
  const backend = await pluginWith(`
    const snapshot = () => Promise.reject(new Error(refusal));
    return { key: "a", open: async () => Object.assign(await createInMemoryBackend(), { snapshot }) };`);
  const result = await engenho("doctor", address, "--backend", backend);
  expect(result.stdout).toContain("*** was refused");
  expect(JSON.stringify(result)).not.toContain(password);
});

test.for([
  ["get", "throw new Error(quote)"],
  ["doctor", "throw new Error(quote)"],
  ["get", "process.emitWarning(quote, { code: 'ENGENHO_LOGIN' }); return createInMemoryBackend()"],
] as const)("%s masks a password from the environment in: %s", async ([command, body]) => {
  const password = randomUUID();
  const backend = await pluginWith(`
    const quote = "login with " + process.env.MYDB_PASSWORD + " was refused";
    return { key: "a", async open() { ${body} } };`);
  const target = command === "get" ? ["configmaps", "-s", "mine://host"] : ["mine://host"];
  const environment = { MYDB_PASSWORD: password };
  const { output } = await runCommand([command, ...target, "--backend", backend], { environment });
  expect(output).toContain("login with *** was refused");
  expect(output).not.toContain(password);
});

test("the progress line is masked", () => {
  const { address, password } = newAddress();
  const lines: string[] = [];
  const terminal = withoutSecrets({ ...silent, status: (line) => void lines.push(line) }, [
    `-s${address}`,
  ]);
  terminal.status?.(`opening: ${password} was refused`);
  expect(lines).toEqual(["opening: *** was refused"]);
});

test("the digest that a mix records cannot be used to guess a password", async () => {
  const file = join(await temporaryDirectory(), "cluster.yaml");
  const digestOf = async (database: string): Promise<string | undefined> => {
    const store = `postgres://app:${randomUUID()}@127.0.0.2/${database}`;
    await writeFile(
      file,
      JSON.stringify({ faces: [{ name: "a", protocol: "kubernetes", store }] }),
    );
    const [face] = await readClusterFile(file, silent);
    return face?.digest;
  };
  expect(await digestOf("one")).toBe(await digestOf("one"));
  expect(await digestOf("one")).not.toBe(await digestOf("two"));
});

test("every field of an earlier release's record loses its password", () => {
  const layoutWith = (address: string): Layout => ({
    mix: "mix",
    generation: 1,
    stamp: "stamp",
    replaces: [],
    parts: [{ id: "a", address, keys: [address], earlierKeys: [address], hasRecord: true }],
    routes: [],
    writer: "writer",
    isAdopted: false,
    earlierRoutes: [],
    formerAddresses: [address],
    unfinished: null,
  });
  const mixes = [{ part: "a", layout: layoutWith("db:password=hunter2") }];
  expect(layoutsOf({ version: 2, mixes, notes: [] })).toEqual([layoutWith("db:password=***")]);
});
