/** A starting server answers before its discovery has every kind. */

import { describe, expect, test } from "vitest";
import { ApiClient } from "../src/api/api-client.ts";
import { findAccess } from "../src/access/find-access.ts";
import { awaitDiscovery } from "../src/api/await-discovery.ts";
import { type Reply, startProxy } from "./proxy.ts";
import { controlPlane, failureOf, open } from "./support.ts";

const plane = await controlPlane();

describe.skipIf(plane === undefined)("opening a store", async () => {
  if (plane === undefined) return;
  const direct = new ApiClient(await findAccess({ kubeconfig: plane.kubeconfig }), 60_000);
  const ready = await direct.send({ path: "/readyz?verbose" }).finally(() => direct.close());

  /** Made from the server's own list, so that a test fails if Kubernetes renames the check. */
  const failing = (check: string): Reply => ({
    status: 500,
    text: ready.text.replace(`[+]${check} ok`, `[-]${check} failed: reason withheld`),
  });
  const starting = failing("poststarthook/start-apiextensions-controllers");

  /** Runs only the wait, so that its short time limit applies to no other request. */
  const awaitWith = async (
    reply: () => Reply | "silence",
    timeoutMs: number,
    kinds?: readonly string[],
  ): Promise<void> => {
    const { access } = await startProxy(plane, reply);
    const client = new ApiClient(await findAccess(access), 3_000);
    await awaitDiscovery(client, timeoutMs, kinds).finally(() => client.close());
  };

  test.each(["start-apiextensions-controllers", "apiservice-discovery-controller"])(
    "reads discovery only after the hook %s",
    async (hook) => {
      const paths: string[] = [];
      const replies = [failing(`poststarthook/${hook}`), failing(`poststarthook/${hook}`)];
      const proxy = await startProxy(plane, (path) => {
        paths.push(path);
        return path === "/readyz" ? replies.pop() : undefined;
      });
      await open(plane, proxy.access);
      expect(paths.slice(0, 5)).toEqual(["/version", "/readyz", "/readyz", "/readyz", "/api"]);
    },
  );

  test.for([undefined, "Widget.example.com", "CustomResourceDefinition"])(
    "fails if the server keeps starting, and the store can hold custom kinds (%s)",
    async (kind) => {
      const kinds = kind === undefined ? undefined : ["ConfigMap", kind];
      const failure = await failureOf(awaitWith(() => starting, 300, kinds));
      expect(failure).toMatchObject({ code: "unavailable", outcome: "none" });
    },
  );

  test("works if the server keeps starting, and the store has only built-in kinds", async () => {
    const proxy = await startProxy(plane, (path) => (path === "/readyz" ? starting : undefined));
    const store = await open(plane, { ...proxy.access, kinds: ["ConfigMap"], timeoutMs: 10_000 });
    expect(await store.snapshot()).toEqual(Uint8Array.of(0x80));
  });

  test.each([
    ["is forbidden", { status: 403, text: "{}" }],
    ["is missing", { status: 404, text: "not found" }],
    ["fails for another reason", failing("poststarthook/rbac/bootstrap-roles")],
  ])("works if /readyz %s", async (_, reply) => {
    const proxy = await startProxy(plane, (path) => (path === "/readyz" ? reply : undefined));
    expect((await open(plane, proxy.access)).resourceCount()).toBe(0);
  });

  test("ignores a silent /readyz, unless the server has said that it is starting", async () => {
    const replies = [starting];
    const [silent, fallenSilent] = await Promise.allSettled([
      awaitWith(() => "silence", 60_000),
      awaitWith(() => replies.pop() ?? "silence", 60_000),
    ]);
    expect(silent.status).toBe("fulfilled");
    expect(fallenSilent).toMatchObject({ reason: { code: "timeout" } });
  });
});
