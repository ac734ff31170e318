/** Copies and backups of parts, wrong stores, and stores that the mix can do without. */

import { once } from "node:events";
import { cp, readFile, rename, rm } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { writeFileSync } from "node:fs";
import { decodeSnapshot, encodeSnapshot } from "@engenho/sdk";
import { expect, test } from "vitest";
import { openStore } from "../../src/index.ts";
import { configMap, engenho, filled, names } from "../support.ts";
import { both, secret, siteWith, split } from "./site.ts";

const secretsIn = (store: string, otherwise = "./rest") => ({
  routes: [{ kinds: ["Secret"], store }],
  otherwise,
});
const withConfig = {
  ...split,
  routes: [{ kinds: ["Secret", "ConfigMap"], store: "./secrets" }],
  misplaced: "move",
};
const succeeded = { status: 0 };

test("a backup of a part can be read, and does not take the part's place", async () => {
  const site = await siteWith(split);
  await engenho("copy", site.path("secrets"), site.path("backup"));
  await site.apply(secret("later"));
  const check = await siteWith(secretsIn(site.path("backup"), site.path("rest")), "");
  expect(await check.refusal()).toContain(
    "is a copy of the part ./secrets, which has other content",
  );
  expect(await engenho("get", "secrets", "-o", "name", "-s", check.file)).toMatchObject({
    stdout: "secret/login",
    stderr: expect.stringContaining("warning: writes are refused"),
  });
  expect(await site.shown()).toBe(`secret/later\n${both}`);
  expect(await engenho("forget", check.file, "./secrets")).toMatchObject(succeeded);
  expect(await site.refusal()).toContain("./secrets is an old copy");
});

test("an equal copy is refused while its original is in use", async () => {
  const site = await siteWith(split);
  await engenho("copy", site.path("secrets"), site.path("copy"));
  await site.route(secretsIn("./copy"));
  {
    await using _ = await openStore(site.path("secrets"));
    expect(await site.refusal()).toContain("which is in use");
  }
  expect(await site.apply(secret("new"))).toMatchObject({ status: 0, stderr: "" });
});

test("a wrong store is refused at a part's location, and elsewhere gets a warning", async () => {
  const [site, renamed] = [await siteWith(split, ""), await siteWith(split, "")];
  await filled(site.path("secrets"), secret("login"));
  await filled(site.path("rest"), configMap("settings"));
  await engenho("serve", site.file);
  await filled(renamed.path("secrets"), secret("wrong"));
  const other = await siteWith(secretsIn(renamed.path("secrets"), site.path("rest")), "");
  expect((await engenho("doctor", other.file)).stdout).toContain("with its part ./secrets");
  await rename(site.path("rest"), renamed.path("rest"));
  expect(await renamed.refusal()).toContain("./secrets is missing, emptied or replaced");
});

test("a part's snapshot from before a move makes it an old copy", async () => {
  const site = await siteWith(split);
  await engenho("snapshot", site.path("secrets"), site.path("saved"));
  await site.route(withConfig);
  await engenho("serve", site.file);
  expect(await site.refusal("restore", site.file, site.path("saved"), "--replace")).toContain(
    "restore it to a new directory",
  );
  await engenho("restore", site.path("secrets"), site.path("saved"), "--replace");
  expect(await site.refusal()).toContain("./secrets has gone back in time");
});

test("a mirror that is copied again after a move can take the part's place", async () => {
  const site = await siteWith(split);
  const mirror = () => engenho("copy", site.path("secrets"), site.path("mirror"), "--replace");
  await mirror();
  await site.route(withConfig);
  await engenho("serve", site.file);
  await mirror();
  await site.route({ ...split, routes: [{ ...withConfig.routes[0], store: "./mirror" }] });
  expect(await site.apply(secret("login"))).toMatchObject({ status: 0, stderr: "" });
});

test("a part that is filled from another mix stays in its own", async () => {
  const [live, staging] = [await siteWith(split), await siteWith(split, configMap("settings"))];
  await engenho("copy", live.path("secrets"), staging.path("secrets"), "--replace");
  expect(await staging.shown()).toBe(both);
});

test("an old copy cannot bring back what has moved out of it", async () => {
  const site = await siteWith(split);
  await cp(site.path("rest"), site.path("old"), { recursive: true });
  await site.route(withConfig);
  await engenho("serve", site.file);
  await engenho("delete", "cm", "settings", "-s", site.file);
  await rm(site.path("rest"), { recursive: true });
  await rename(site.path("old"), site.path("rest"));
  await engenho("forget", site.file, "./rest");
  expect(await site.refusal()).toMatch(/ConfigMap default\/settings.*delete them in \.\/rest/s);
  await engenho("delete", "cm", "settings", "-s", site.path("rest"));
  expect(await engenho("forget", site.file, "./rest")).toMatchObject(succeeded);
  expect(await site.shown()).toBe("secret/login");
});

test("a part can be split by copying and pruning, with the command that the error names", async () => {
  const site = await siteWith(split);
  await engenho("copy", site.path("rest"), site.path("config"));
  await engenho("delete", "cm", "settings", "-s", site.path("rest"));
  await site.route({
    ...split,
    routes: [...split.routes, { kinds: ["ConfigMap"], store: "./config" }],
  });
  expect(await site.refusal()).toContain(`engenho forget ${site.file} ./config`);
  expect(await engenho("forget", site.file, "./config")).toMatchObject(succeeded);
  expect(await site.shown()).toBe(both);
});

test("two lost parts can be forgotten one after the other", async () => {
  const site = await siteWith({
    ...split,
    routes: [...split.routes, { kinds: ["Pod"], store: "./pods" }],
  });
  for (const part of ["secrets", "pods"]) await rm(site.path(part), { recursive: true });
  for (const part of ["./secrets", "./pods"]) {
    await site.refusal();
    expect(await engenho("forget", site.file, part)).toMatchObject(succeeded);
  }
  expect(await site.shown()).toBe("configmap/settings");
});

test.each([false, true])(
  "new content in a retired store is refused; deleted first: %s",
  async (deletes) => {
    const site = await siteWith(split);
    await site.route({ otherwise: "./rest", retired: ["./secrets"] });
    await engenho("serve", site.file);
    if (deletes) await rm(site.path("secrets"), { recursive: true });
    await filled(site.path("secrets"), secret("theirs"));
    expect(await site.refusal()).toContain("has gone on without ./secrets");
  },
);

test.each(["port", "metrics-port"])("a busy %s is found before anything moves", async (key) => {
  const site = await siteWith(split);
  await using busy = createServer();
  await once(busy.listen(0, "127.0.0.1"), "listening");
  const { port } = busy.address() as AddressInfo;
  const faces = [
    { name: "shop", protocol: "kubernetes", port: 0, store: withConfig },
    { name: "second", protocol: "etcd", port: 0, [key]: port, store: "memory:" },
  ];
  writeFileSync(site.file, JSON.stringify({ faces }));
  expect(await site.refusal()).toContain(`port ${port} is already in use`);
});

test("a part under another name is served with a warning", async () => {
  const site = await siteWith(split);
  await rename(site.path("rest"), site.path("renamed"));
  expect(await engenho("serve", site.path("renamed"), "-p", "0")).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(/warning: .* one part of a mix with \.\/secrets/),
  });
});

test("a directory of Events may vanish", async () => {
  const site = await siteWith({
    ...split,
    routes: [{ kinds: ["Event", "Lease"], store: "./tmp" }],
  });
  await rm(site.path("tmp"), { recursive: true });
  expect(await site.shown()).toBe(both);
  expect(await engenho("serve", site.file)).toMatchObject(succeeded);
});

test("a snapshot of all parts is restored although it has the record of one", async () => {
  const site = await siteWith(split);
  const entriesOf = async (part: string) => {
    await engenho("snapshot", site.path(part), site.path(`${part}.snapshot`));
    return decodeSnapshot(await readFile(site.path(`${part}.snapshot`)));
  };
  const secrets = (await entriesOf("secrets")).filter(({ ref }) => ref.kind === "Secret");
  writeFileSync(site.path("saved"), encodeSnapshot([...(await entriesOf("rest")), ...secrets]));
  await site.apply(secret("later"));
  expect(await engenho("restore", site.file, site.path("saved"), "--replace")).toMatchObject(
    succeeded,
  );
  expect(await names("secrets", site.file)).toBe("secret/login");
});

test("a part's snapshot with a misplaced resource does not pass for all parts", async () => {
  const site = await siteWith(split);
  await filled(site.path("rest"), secret("stray"));
  await engenho("snapshot", site.path("rest"), site.path("saved"));
  await engenho("delete", "secret", "stray", "-s", site.path("rest"));
  const refusal = await site.refusal("restore", site.file, site.path("saved"), "--replace");
  expect(refusal).toContain("only the part ./rest");
});

test("a copied project can be refreshed from the original, but not mixed with it", async () => {
  const [live, staging] = [await siteWith(split), await siteWith(split, "")];
  await cp(live.root, staging.root, { recursive: true });
  await staging.apply(secret("test"));
  await engenho("copy", live.path("secrets"), staging.path("secrets"), "--replace");
  expect(await staging.shown()).toBe(both);
  await live.route(secretsIn(staging.path("secrets")));
  const refusal = await live.refusal();
  expect(refusal).toContain(`belongs with ${staging.path("secrets")}`);
  expect(refusal).toContain(`makes ${staging.path("rest")} an old copy`);
});
