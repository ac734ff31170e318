/** Mixes with parts in a real etcd, which other servers use too. */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { readdir } from "node:fs/promises";
import { plugin } from "@engenho/backend-raft";
import { etcd, type EtcdCluster, serverForTests, startEtcd, suiteShare } from "@engenho/testbed";
import { type Relay, startRelay } from "@engenho/conformance";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { openStore } from "../../src/index.ts";
import { bin, configMap, engenho, filled, names, start, temporaryDirectory } from "../support.ts";
import { both, secret, siteWith } from "./site.ts";

const server = await serverForTests(etcd);

async function serve(...args: readonly string[]) {
  const command = start(["serve", ...args]);
  return { ...command, url: await command.shows(/is at (\S+),/) };
}

function big(kind: string, name: string): Uint8Array {
  return Buffer.from(
    JSON.stringify({ apiVersion: "v1", kind, metadata: { name }, text: "x".repeat(2_000_000) }),
  );
}

describe.skipIf(server === undefined)("a mix on etcd", () => {
  let cluster: EtcdCluster;
  let relay: Relay;
  const at = (prefix: string): string => `etcd://127.0.0.1:${relay.port}/${prefix}`;
  const secretsIn = (prefix: string, otherwise = "./rest") => ({
    routes: [{ kinds: ["Secret"], store: at(prefix) }],
    otherwise,
    misplaced: "move",
  });

  /** Goes on with a copy, from a file that has not made the last change. */
  async function replacePart(store: object, original: string) {
    const site = await siteWith(store, "");
    expect(await engenho("forget", site.file, at(original))).toMatchObject({ status: 0 });
    return site;
  }

  beforeAll(async () => {
    if (server !== undefined) cluster = await startEtcd({ server, size: 1 });
    const port = Number(new URL(cluster.endpoints[0] ?? "").port);
    relay = await startRelay({ host: "127.0.0.1", port, delayMs: 2 });
  });
  afterAll(async () => {
    await relay.close();
    await cluster.close();
  });

  test.each(["address", "file", "mix"])(
    "a server on an outdated %s stops, and reports no deletes",
    async (form) => {
      const main = at(form);
      const old = await siteWith(
        form === "mix"
          ? { routes: [{ kinds: ["Event"], store: "./events" }], otherwise: main }
          : main,
      );
      const args = form === "address" ? [main, "-p", "0"] : [old.file];
      const first = await serve(...args);
      const watch = await fetch(`${first.url}/api/v1/secrets?watch=true`);
      let events = "";
      const reading = (async () => {
        for await (const chunk of watch.body ?? []) events += Buffer.from(chunk).toString();
      })().catch(() => {});

      const next = await siteWith(secretsIn(`${form}-secrets`, main), "");
      await serve(next.file);
      expect(await first.ended).toMatchObject({
        status: 1,
        stderr: expect.stringContaining("has changed the routes"),
      });
      await reading;
      expect(events).toContain("ADDED");
      expect(events).not.toContain("DELETED");
      expect(await old.refusal("serve", ...args)).toContain(`${form}-secrets`);
      expect(await next.shown()).toBe(both);
    },
  );

  test("a server stops when the mix goes on with a copy of its part", async () => {
    const old = await siteWith(secretsIn("original", at("copying")));
    const running = await serve(old.file);
    await engenho("copy", at("original"), at("copy"));
    await replacePart(secretsIn("copy", at("copying")), "original");
    expect((await running.ended).stderr).toContain("is an old copy");
    expect(await old.refusal()).toContain("is an old copy");
  });

  test("a part that a copy has replaced is an old copy before the other parts know it", async () => {
    await siteWith(secretsIn("replaced", at("knowing")));
    await engenho("copy", at("replaced"), at("replacement"));
    await engenho("copy", at("knowing"), at("unknowing"));
    await replacePart(secretsIn("replacement", at("knowing")), "replaced");

    const refusal = await (await siteWith(secretsIn("replaced", at("unknowing")), "")).refusal();
    expect(refusal).toContain(`${at("replaced")} is an old copy`);
    expect(refusal).toContain("use the mix's newest cluster file");
    expect(refusal).not.toContain("gone back in time");
  });

  test("a part that is overwritten with the store that it has replaced needs its latest data", async () => {
    await siteWith(secretsIn("earlier", at("beside")));
    await engenho("copy", at("earlier"), at("later"));
    const site = await replacePart(secretsIn("later", at("beside")), "earlier");
    await engenho("copy", at("earlier"), at("later"), "--replace");

    const refusal = await site.refusal();
    expect(refusal).toContain("bring back the part's latest data");
    expect(refusal).toContain(`gives up what ${at("later")} has lost`);
  });

  test("a directory of Events shows the loss of the shared part, until that is accepted", async () => {
    const site = await siteWith({
      routes: [{ kinds: ["Event"], store: "./events" }],
      otherwise: at("only"),
    });
    await plugin.testing?.destroy(at("only"));
    expect(await site.refusal()).toContain("is missing");
    await engenho("forget", site.file, at("only"));
    expect((await site.apply(secret("new"))).status).toBe(0);
  });

  test("a server stops when a part is emptied, and does not start again", async () => {
    const site = await siteWith(secretsIn("emptied"));
    const running = await serve(site.file);
    await plugin.testing?.destroy(at("emptied"));
    expect((await running.ended).status).toBe(1);
    expect(await site.refusal()).toContain(`${at("emptied")} is missing`);
  });

  test("replicas with their own Events start together, and never give out one node port twice", async () => {
    const { routes, otherwise } = secretsIn("replica-secrets", at("replicas"));
    const store = { routes: [{ kinds: ["Event"], store: "./events" }, ...routes], otherwise };
    const sites = [await siteWith(store, ""), await siteWith(store, ""), await siteWith(store, "")];
    const replicas = await Promise.all(sites.map(({ file }) => serve(file)));
    for (let nodePort = 30_000; nodePort < 30_005; nodePort++) {
      const creating = replicas.map(async ({ url }, index) => {
        const spec = { type: "NodePort", ports: [{ port: 80, nodePort }] };
        const body = JSON.stringify({
          apiVersion: "v1",
          kind: "Service",
          metadata: { name: `s${nodePort}-${index}` },
          spec,
        });
        const headers = { "content-type": "application/json" };
        return (
          await fetch(`${url}/api/v1/namespaces/default/services`, {
            method: "POST",
            headers,
            body,
          })
        ).status;
      });
      expect((await Promise.all(creating)).sort((a, b) => a - b)).toEqual([201, 422, 422]);
    }
    for (const replica of replicas)
      expect(await replica.stop()).toMatchObject({
        status: 0,
        stderr: expect.not.stringContaining("warning"),
      });
  });

  test("a backup and doctor notice an object that was written to the wrong part", async () => {
    const site = await siteWith(secretsIn("stray"));
    const { url } = await serve(site.file);
    await filled(at("stray"), configMap("stray"));
    expect(await site.refusal("snapshot", url, site.path("saved"))).toContain(
      "ConfigMap default/stray",
    );
    expect(await site.refusal("doctor", url)).toContain("ConfigMap default/stray");
  });

  test("an object that is too large for its new part stops the move before it begins", async () => {
    const site = await siteWith("./rest", secret("a") + secret("z"));
    {
      await using store = await openStore(site.file);
      await store.apply("json", big("Secret", "m"));
    }
    await site.route(secretsIn("small"));
    expect(await site.refusal()).toContain(
      `Secret default/m cannot be moved from ./rest to ${at("small")}`,
    );
    await site.route("./rest");
    expect(await names("secrets", site.file)).toBe("secret/a\nsecret/m\nsecret/z");
  });

  test("the size limit is that of the object's own part", async () => {
    await using store = await openStore((await siteWith(secretsIn("limits"))).file);
    await store.apply("json", big("ConfigMap", "large"));
    await store.restore(await store.snapshot());
    expect(store.resourceCount()).toBe(3);
    await expect(store.apply("json", big("Secret", "large"))).rejects.toMatchObject({
      code: "too_large",
    });
  });

  test("a mix without snapshots says to back up each part", async () => {
    const site = await siteWith({
      routes: [{ namespaces: ["ci"], store: at("ci") }],
      otherwise: at("others"),
    });
    expect(await site.refusal("snapshot", site.file, site.path("saved"))).toContain(
      "back up each part",
    );
    expect((await engenho("doctor", site.file)).stdout).toContain("back up each part");
  });

  // The command has its own timeout for a store that makes no progress.
  test("engenho test passes two shared parts, on scratch stores", { timeout: 0 }, async () => {
    // The relay and more workers would only add CPU time.
    const direct = cluster.endpoints[0]?.replace("http", "etcd");
    const site = await siteWith({
      routes: [{ kinds: ["Secret"], store: `${direct}/tested-secrets` }],
      otherwise: `${direct}/tested`,
    });
    const before = await readdir(site.root, { recursive: true });
    const args = [
      bin,
      "test",
      `${site.file}#shop`,
      "--quick",
      "--no-full",
      "--timeout=120",
      "--workers=1",
      ...suiteShare(),
    ];
    const { stdout } = await promisify(execFile)(process.execPath, args, {
      cwd: await temporaryDirectory(),
    });
    expect(stdout).toMatch(/snapshot +conformant +[1-9]/);
    expect(stdout).toMatch(/external +conformant +[1-9]/);
    expect(stdout).toMatch(
      /whole one: npx engenho test '?\/\S+m\.yaml#shop'? --timeout 120 --no-full\n/,
    );
    expect(await readdir(site.root, { recursive: true })).toEqual(before);
    expect(await site.shown()).toBe(both);
  });
});
