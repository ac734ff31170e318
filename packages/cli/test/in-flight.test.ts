/** `apply -f` and `delete -f` overlap their requests, with the result of one at a time. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { createKubeFace } from "@engenho/kube-face";
import { createInMemoryBackend, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { derivedNodePort } from "@engenho/sdk/internal";
import { expect, onTestFinished, test } from "vitest";
import type { Terminal } from "../src/command.ts";
import { readFiles } from "../src/files/read-files.ts";
import { applyAll } from "../src/kinds/apply-all.ts";
import { deleteAll } from "../src/kinds/delete-all.ts";
import { runInFlight, type Step } from "../src/kinds/in-flight.ts";
import { clientOf, connect } from "../src/open/client.ts";
import { configMap, fileWith } from "./support.ts";

function terminalOf(stdout: string[], stderr: string[]): Terminal {
  return {
    print: (line) => void stdout.push(line),
    log: (line) => void stderr.push(line),
    environment: {},
    untilInterrupted: () => new Promise(() => {}),
  };
}

/** A store in which a write takes longer the earlier it was sent, so later ones overtake it. */
async function slowStore(overrides: Partial<StoreBackend> = {}) {
  const store = await createInMemoryBackend({ defaultNamespace: "default" });
  const writes = { inFlight: 0, most: 0 };
  const slowly = async <Result>(write: () => Promise<Result>): Promise<Result> => {
    writes.most = Math.max(writes.most, ++writes.inFlight);
    for (let turns = 2 * (40 - writes.inFlight); turns > 0; turns--) await nextTurn();
    writes.inFlight--;
    return write();
  };
  const slow = wrapBackend(store, {
    apply: (format, body, options) => slowly(() => store.apply(format, body, options)),
    delete: (ref, options) => slowly(() => store.delete(ref, options)),
    ...overrides,
  });
  onTestFinished(() => store.close());
  const run = async (command: "apply" | "delete", texts: readonly string[]) => {
    const manifests = await readFiles([await fileWith("all.yaml", texts.join(""))]);
    const stdout: string[] = [];
    const stderr: string[] = [];
    const terminal = terminalOf(stdout, stderr);
    await using client = await clientOf(slow);
    const kinds = await client.kinds();
    const targets = manifests.flatMap(({ kind, ref }) =>
      kinds.filter((one) => one.kind === kind).map((one) => ({ kind: one, query: ref })),
    );
    if (command === "apply") await applyAll(client, manifests, undefined, terminal);
    else await deleteAll(client, targets, terminal);
    return { stdout: stdout.join("\n"), stderr: stderr.join("\n") };
  };
  const textOf = async (kind: string, name: string): Promise<string> =>
    Buffer.from((await store.get({ kind, name }, "json")).body).toString();
  return { store: slow, writes, run, textOf };
}

const names = Array.from({ length: 70 }, (_, index) => `map-${index}`);
const maps = names.map((name) => configMap(name));
const linesOf = (result: string): string =>
  names.map((name) => `configmap/${name} ${result}`).join("\n");

function document(apiVersion: string, kind: string, metadata: object, spec?: object): string {
  return `${JSON.stringify({ apiVersion, kind, metadata, spec })}\n---\n`;
}

function service(name: string, spec: object = {}, nodePort?: number): string {
  return document("v1", "Service", { name }, { ...spec, ports: [{ port: 80, nodePort }] });
}

test("apply and delete keep 32 writes in flight, and print in the order of the file", async () => {
  const { store, writes, run } = await slowStore();
  expect(await run("apply", maps)).toEqual({ stdout: linesOf("created"), stderr: "" });
  expect(writes.most).toBe(32);
  writes.most = 0;
  expect(await run("delete", maps)).toEqual({ stdout: linesOf("deleted"), stderr: "" });
  expect(writes.most).toBe(32);
  expect(store.resourceCount()).toBe(0);
});

const running = { live: async () => ({ ready: true }) as never };

test.each([
  { overrides: {}, onlyKeepsData: true },
  { overrides: running, onlyKeepsData: false },
])("a server tells whether it only keeps data: $onlyKeepsData", async (expected) => {
  const { store } = await slowStore(expected.overrides);
  await using face = await createKubeFace(store);
  await using client = await connect(terminalOf([], []), face.url, "existing");
  expect(client.onlyKeepsData).toBe(expected.onlyKeepsData);
});

test("a store that runs its objects gets one write at a time", async () => {
  const { writes, run } = await slowStore(running);
  expect(await run("apply", maps.slice(0, 5))).toMatchObject({ stderr: "" });
  expect(await run("delete", maps.slice(0, 5))).toMatchObject({ stderr: "" });
  expect(writes.most).toBe(1);
});

test("units get one write at a time on any store", async () => {
  const { writes, run } = await slowStore();
  const unit = (name: string): string =>
    document(
      "systemd.engenho.dev/v1",
      "Service",
      { name },
      { Service: { ExecStart: "/bin/true" } },
    );
  expect(await run("apply", ["a", "b", "c"].map(unit))).toMatchObject({ stderr: "" });
  expect(writes.most).toBe(1);
});

test("two manifests of one object keep their order, however they name its namespace", async () => {
  const { run, textOf } = await slowStore();
  const second = configMap("a, namespace: default", "green");
  const { stdout } = await run("apply", [configMap("a", "red"), second, configMap("a", "green")]);
  expect(stdout).toBe("configmap/a created\nconfigmap/a configured\nconfigmap/a unchanged");
  expect(await textOf("ConfigMap", "a")).toContain("green");
});

test("the first of two objects keeps a uid that both have", async () => {
  const { run, textOf } = await slowStore();
  const uid = "11111111-2222-4333-8444-555555555555";
  await run("apply", [configMap(`a, uid: ${uid}`), configMap(`b, uid: ${uid}`)]);
  expect(await textOf("ConfigMap", "a")).toContain(uid);
  expect(await textOf("ConfigMap", "b")).not.toContain(uid);
});

test("a Service gets the node port that an earlier manifest gives up", async () => {
  const { run } = await slowStore();
  await run("apply", [service("a", { type: "NodePort" }, 30_001)]);
  const result = await run("apply", [service("a"), service("b", { type: "NodePort" }, 30_001)]);
  expect(result).toMatchObject({ stdout: "service/a configured\nservice/b created" });
});

test("the first Service wins a contested node port, even if it has to wait", async () => {
  const { run } = await slowStore();
  const type = { type: "NodePort" };
  const contested = derivedNodePort("default/a/80");
  const result = await run("apply", [
    service("a"),
    service("a", type),
    service("b", type, contested),
  ]);
  expect(result.stdout).toBe("service/a created\nservice/a configured");
  expect(result.stderr).toContain("provided port is already allocated");
});

test("of two Services that prefer one node port, the first gets it", async () => {
  const { run, textOf } = await slowStore();
  const type = { type: "NodePort" };
  let number = 0;
  while (derivedNodePort(`default/b${number}/80`) !== derivedNodePort("default/a/80")) number++;
  await run("apply", [service("a"), service("a", type), service(`b${number}`, type)]);
  // Only a node port that is not the preferred one is stored.
  expect(await textOf("Service", "a")).not.toContain('"nodePort"');
  expect(await textOf("Service", `b${number}`)).toContain('"nodePort"');
});

test("the first definition wins a contested name, even if it has to wait", async () => {
  const { run } = await slowStore();
  const definition = (kind: string, shortNames: readonly string[]): string => {
    const plural = `${kind.toLowerCase()}s`;
    const schema = { openAPIV3Schema: { type: "object" } };
    return document(
      "apiextensions.k8s.io/v1",
      "CustomResourceDefinition",
      { name: `${plural}.example.com` },
      {
        group: "example.com",
        scope: "Namespaced",
        names: { kind, plural, shortNames },
        versions: [{ name: "v1", served: true, storage: true, schema }],
      },
    );
  };
  const manifests = [definition("Cat", []), definition("Cat", ["pet"]), definition("Dog", ["pet"])];
  const { stderr } = await run("apply", manifests);
  expect(stderr).toMatch(/^warning: .*the names of dogs.example.com were not accepted[^\n]*$/);
});

test("after a failure no step starts, and those in flight are reported", async () => {
  const reported: number[] = [];
  const steps = Array.from({ length: 100 }, (_, index): Step => ({
    footprint: { claims: [index === 3 ? "1" : String(index)] },
    async run() {
      await nextTurn();
      if (index === 1) throw new Error("broken");
      return () => reported.push(index);
    },
  }));
  await expect(runInFlight(steps, {})).rejects.toThrow("broken");
  expect(reported).toEqual([0, 2, ...Array.from({ length: 28 }, (_, index) => index + 4)]);
});
