/** A mix whose addresses are connection strings. */

import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { decodeEnvelope, encodeEnvelope } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { configMap, directoryWith, engenho } from "../support.ts";
import { both, secret } from "./site.ts";

const plugin = `
import { createFsBackend } from "@engenho/backend-fs";
export const plugin = {
  version: 1,
  parse: (address) => ({
    key: address,
    open: ({ create, defaultNamespace }) =>
      createFsBackend({ root: import.meta.dirname + "/" + address.split("=").at(-1), create, defaultNamespace }),
  }),
};`;

/** The last value of an address names a directory. */
async function mixOf(secrets: string, otherwise: string, source = plugin) {
  const root = await directoryWith({
    "plugin.mjs": source,
    "objects.yaml": secret("login") + configMap("settings"),
  });
  const file = join(root, "cluster.yaml");
  const route = (part: string, retired: readonly string[] = []) => {
    const store = { routes: [{ kinds: ["Secret"], store: part }], otherwise, retired };
    writeFileSync(
      file,
      JSON.stringify({ faces: [{ name: "a", protocol: "kubernetes", port: 0, store }] }),
    );
  };
  const run = (...args: string[]) => engenho(...args, "--backend", `db=${root}/plugin.mjs`);
  const get = () => run("get", "secrets,configmaps", "-o", "name", "-s", file);
  const records = () => globSync(`${root}/*/MixRecord*/*/*`);
  const recorded = () =>
    records()
      .map((path) => readFileSync(path, "latin1"))
      .join();
  route(secrets);
  expect(await run("apply", "-f", join(root, "objects.yaml"), "-s", file)).toMatchObject({
    status: 0,
  });
  return { root, file, route, run, get, records, recorded };
}

function editRecords(paths: readonly string[], from: string, to: string) {
  for (const path of paths) {
    const envelope = decodeEnvelope(readFileSync(path));
    const text = Buffer.from(envelope.payload).toString().replaceAll(from, to);
    writeFileSync(path, encodeEnvelope({ ...envelope, payload: Buffer.from(text) }));
  }
}

test.for([
  "db:password=Hunter22 dbname=",
  "db:host=h password = Hunter22 dbname=",
  "db:h,password=Hunter22,db=",
  "db:secret=Hunter22 dbname=",
  "db:primaryKey=Hunter22 dbname=",
  "db:apiKey=Hunter22 dbname=",
  "db://h?AccountKey=Hunter22&db=",
])("the password of %s is neither printed nor recorded", async (prefix) => {
  const { run, file, recorded } = await mixOf(`${prefix}p1`, `${prefix}p2`);
  expect(recorded()).toMatch(/\*\*\*.db\w*=p1/);
  const doctor = await run("doctor", file, `${prefix}p1`);
  expect(recorded() + JSON.stringify(doctor)).not.toContain("Hunter22");
});

test("records with passwords still open, and lose them at the next change", async () => {
  const prefix = "db:password=Hunter22 dbname=";
  const { run, file, route, get, records, recorded } = await mixOf(`${prefix}p1`, `${prefix}p2`);
  editRecords(records(), "***", "Hunter22");
  expect(recorded()).toContain("Hunter22");
  expect(await get()).toEqual({ status: 0, stdout: both, stderr: "" });
  route(`${prefix}p3`, [`${prefix}p1`]);
  expect(await run("serve", file)).toMatchObject({ status: 0 });
  expect((await get()).stdout).toBe(both);
  expect(recorded()).not.toContain("Hunter22");
});

test("forget accepts what the error prints, even if a password is also a name", async () => {
  const { root, run, file, get } = await mixOf("db:pwd=Hunter22;db=vault", "db:pwd=vault;db=p2");
  rmSync(join(root, "vault"), { recursive: true });
  const { stdout } = await run("doctor", file);
  expect(stdout).toContain("engenho forget");
  expect(stdout).not.toContain("vault");
  const [, printed = ""] = /engenho forget \S+ '(.*?)'/.exec((await get()).stderr) ?? [];
  expect(await run("forget", file, printed)).toMatchObject({ status: 0 });
  expect((await get()).stdout).toBe("configmap/settings");
});

test("a retired part that is recorded like one in use is refused, until it is spelt differently", async () => {
  const prefix = "db://host?keyspace=";
  const { run, file, route, get, recorded } = await mixOf(`${prefix}k1`, `${prefix}k2`);
  const before = recorded();
  route(`${prefix}k3`, [`${prefix}k1`]);
  expect((await run("serve", file)).stderr).toContain("cannot be told from");
  expect(recorded()).toBe(before);
  route(`${prefix}k3`, ["db://alias?keyspace=k1"]);
  expect(await run("serve", file)).toMatchObject({ status: 0 });
  expect((await get()).stdout).toBe(both);
  route(`${prefix}k3`);
  expect((await get()).stdout).toBe(both);
});

/** Its key has no token, and it throws a plain error in that step if the address has none. */
function needingToken(step: "parse" | "open"): string {
  const check = 'if (!address.includes("token=")) throw new Error("the token is missing");';
  return `
import { createFsBackend } from "@engenho/backend-fs";
export const plugin = {
  version: 1,
  parse(address) {
    ${step === "parse" ? check : ""}
    const root = import.meta.dirname + "/" + address.split("=").at(-1);
    return {
      key: "db:" + root,
      async open({ create, defaultNamespace }) {
        ${check}
        return createFsBackend({ root, create, defaultNamespace });
      },
    };
  },
};`;
}

test.for([
  { needed: "in its key", prefix: "db://h?token=Hunter22&db=", source: plugin },
  { needed: "to parse", prefix: "db://h?token=Hunter22&db=", source: needingToken("parse") },
  { needed: "to open", prefix: "db://h?token=Hunter22&db=", source: needingToken("open") },
])("a copy is refused if its original needs a secret $needed", async ({ prefix, source }) => {
  const { root, run, file, route, get } = await mixOf(`${prefix}original`, "./rest", source);
  const write = (name: string) => {
    writeFileSync(join(root, "more.yaml"), secret(name));
    return run("apply", "-f", join(root, "more.yaml"), "-s", file);
  };
  cpSync(join(root, "original"), join(root, "stale"), { recursive: true });
  await write("newer");

  route(`${prefix}stale`);
  const { status, stderr } = await write("third");
  expect(status).toBe(1);
  expect(stderr).toContain("cannot be compared without its login");
  const [, printed = ""] = /engenho forget \S+ '(.*?)'/.exec(stderr) ?? [];
  expect(await run("forget", file, printed)).toMatchObject({ status: 0 });
  expect(await get()).toEqual({ status: 0, stdout: both, stderr: "" });
});

describe.for(["db:key=", "db:host=h;rootKey="])("a copy of %spassengers", (prefix) => {
  test.for(["this release", "0.2.0"])("must be current, in a mix of %s", async (release) => {
    const { root, run, file, route, get, records } = await mixOf(`${prefix}passengers`, "./rest");
    if (release === "0.2.0") editRecords(records(), "passengers", "***");
    expect(await get()).toEqual({ status: 0, stdout: both, stderr: "" });
    const write = (name: string) => {
      writeFileSync(join(root, "more.yaml"), secret(name));
      return run("apply", "-f", join(root, "more.yaml"), "-s", file);
    };
    const copyTo = (name: string) =>
      cpSync(join(root, "passengers"), join(root, name), { recursive: true });
    expect(await write("first")).toMatchObject({ status: 0, stderr: "" });
    copyTo("outdated");
    await write("second");
    copyTo("current");

    route(`${prefix}outdated`);
    expect((await write("third")).stderr).toContain("has other content");
    route(`${prefix}current`);
    expect(await write("third")).toMatchObject({ status: 0 });
    expect((await get()).stdout).toContain("secret/second");
  });
});

test("a copy whose original has masked URL parameters gets a warning", async () => {
  const { root, run, file, route } = await mixOf("db://host?keyspace=k1", "./rest");
  cpSync(join(root, "k1"), join(root, "k2"), { recursive: true });
  route("db://host?keyspace=k2");
  const { stderr } = await run("apply", "-f", join(root, "objects.yaml"), "-s", file);
  expect(stderr).toMatch(/warning: .*keyspace/);
});

// The command masks these values in all its later output, also for other test files in this
// process, so they must not be ordinary words.
test("the backup of a part stays current when a write unmasks the keys of 0.2.0", async () => {
  const part = "db://host?keyPrefix=prefix-0";
  const { root, run, file, get, records, recorded } = await mixOf(part, "./rest");
  editRecords(records(), "=prefix-0", "=***");
  await run("snapshot", part, join(root, "backup"));
  await run("apply", "-f", join(root, "objects.yaml"), "-s", file);
  expect(recorded()).toContain("=prefix-0");
  rmSync(join(root, "prefix-0"), { recursive: true });
  await run("restore", part, join(root, "backup"));
  expect(await get()).toEqual({ status: 0, stdout: both, stderr: "" });
});

describe("parts with one masked address", () => {
  const [a, b, c] = [1, 2, 3].map((number) => `db://host?keyPrefix=prefix-${number}`) as [
    string,
    string,
    string,
  ];
  const routeTo = (file: string, secrets: string, roles: string): void => {
    const routes = [
      { kinds: ["Secret"], store: secrets },
      { kinds: ["Role"], store: roles },
    ];
    const store = { routes, otherwise: b, misplaced: "move" };
    writeFileSync(
      file,
      JSON.stringify({ faces: [{ name: "a", protocol: "kubernetes", port: 0, store }] }),
    );
  };

  test("do not take another program's store", async () => {
    const { root, run, file } = await mixOf(a, b);
    writeFileSync(join(root, "theirs.yaml"), configMap("theirs"));
    await run("apply", "-f", join(root, "theirs.yaml"), "-s", c);
    routeTo(file, a, c);
    expect((await run("serve", file)).stderr).toContain("may be another store");
    expect((await run("get", "cm", "-o", "name", "-s", c)).stdout).toBe("configmap/theirs");
  });

  test("record a swap as a change of routes, which stops servers", async () => {
    const { run, file, get, recorded } = await mixOf(a, b);
    const routesAfter = async (secrets: string, roles: string): Promise<readonly string[]> => {
      routeTo(file, secrets, roles);
      expect(await run("serve", file)).toMatchObject({ status: 0 });
      const [, routes = ""] =
        /"routes":(.*?),"writer"/s.exec(recorded().replaceAll(/\s/g, "")) ?? [];
      return (JSON.parse(routes) as { part: string }[]).map(({ part }) => part);
    };
    const [first, second, rest] = await routesAfter(a, c);
    expect(new Set([first, second, rest]).size).toBe(3);
    expect(await routesAfter(c, a)).toEqual([second, first, rest]);
    expect((await get()).stdout).toBe(both);
  });
});
