/**
 * Grouped writes on the newest etcd, and on the oldest, which skips some checks for nested
 * transactions.
 */

import { once } from "node:events";
import {
  findServer,
  newestEtcd,
  oldestEtcd,
  oldestEtcd36,
  serverForTests,
  startEtcd,
  suiteByAddress,
} from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { configMap, contentOf, failureOf, gateway, open, startCluster } from "./support.ts";

const isCi = process.env["CI"] === "true";
if (!isCi) console.warn("testbed: SKIPPED the oldest and the newest etcd, which are for CI=true");
const oldest = isCi ? await serverForTests(oldestEtcd) : undefined;
const oldest36 = isCi ? await serverForTests(oldestEtcd36) : undefined;
const newest = isCi ? await serverForTests(newestEtcd) : undefined;

test.skipIf(oldest === undefined)(
  "the oldest etcd causes a warning that names the version to upgrade to",
  async () => {
    const warning = once(process, "warning");
    await open(await startCluster(oldest));
    const [{ code, message }] = await warning;
    expect(code).toBe("ENGENHO_OLD_ETCD");
    expect(message).toMatch(/^etcd 3\.5\.13 .* update it to 3\.5\.29 or later$/);
  },
);

describe.skipIf(!isCi).each([
  ["oldest", oldest],
  ["oldest 3.6", oldest36],
  ["newest", newest],
] as const)("on the %s etcd, concurrent writes", (_name, server) => {
  test("are refused when the database is full, as single ones are", async () => {
    const mib = 1024 * 1024;
    const store = await open(
      await startCluster(server, { flags: ["--quota-backend-bytes", String(8 * mib)] }),
    );
    const value = "x".repeat(100_000);
    const writeSome = (round: number) =>
      Promise.allSettled(
        Array.from({ length: 16 }, (_, i) =>
          store.apply("json", configMap(`n${round}-${i}`, value)),
        ),
      );
    // etcd checks its size a few times a second, so the number of accepted writes depends on the
    // disk.
    let round = 0;
    while ((await writeSome(round)).every(({ status }) => status === "fulfilled"))
      expect(++round, "rounds of 1.6 MB that were taken").toBeLessThan(100);
    const full = { status: "rejected", reason: expect.objectContaining({ code: "no_space" }) };
    expect(await writeSome(round + 1)).toEqual(Array.from({ length: 16 }, () => full));
  });

  test("are refused to a user who may only read", async () => {
    const cluster = await startCluster(server);
    const [endpoint = ""] = cluster.endpoints;
    const owner = await open(cluster);
    await Promise.all(["a", "b"].map((name) => owner.apply("json", configMap(name, "1"))));
    const [key, end] = ["test/", "test0"].map((text) => Buffer.from(text).toString("base64"));
    const root = { name: "root", password: "secret-word" };
    const reader = { username: "reader", password: "other-word" };
    await gateway(endpoint, "auth/user/add", root);
    await gateway(endpoint, "auth/user/grant", { user: "root", role: "root" });
    await gateway(endpoint, "auth/role/add", { name: "reads" });
    await gateway(endpoint, "auth/role/grant", {
      name: "reads",
      perm: { permType: "READ", key, range_end: end },
    });
    await gateway(endpoint, "auth/user/add", { name: "reader", password: reader.password });
    await gateway(endpoint, "auth/user/grant", { user: "reader", role: "reads" });
    await gateway(endpoint, "auth/enable", {});
    const store = await open(cluster, { auth: reader });
    const writes = Array.from({ length: 16 }, (_, i) => store.apply("json", configMap(`n${i}`)));
    const errors = await Promise.all(writes.map(failureOf));
    expect(new Set(errors.map(({ code }) => code))).toEqual(new Set(["permission_denied"]));
    const deletes = ["a", "b"].map((name) => store.delete({ kind: "ConfigMap", name }));
    for (const error of await Promise.all(deletes.map(failureOf)))
      expect(error).toMatchObject({ code: "permission_denied" });
    expect(await contentOf(store)).toEqual({ a: "1", b: "1" });
  });
});

test.skipIf(oldest === undefined)("a run that fills an etcd of unknown quota stops", async () => {
  const flags = ["--quota-backend-bytes", "4000000"];
  await using cluster = await startEtcd({ server: await findServer(oldestEtcd), flags });
  const address = `etcd://${new URL(cluster.endpoints[0] ?? "").host}/shop`;
  const { status, output } = await suiteByAddress(address, ["--filter", "CORE-117,CORE-119"]);
  expect(status, output).toBe(2);
  expect(output).toContain("disarm the alarm");
});
