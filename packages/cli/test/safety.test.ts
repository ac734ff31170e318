/** Commands change all that they were asked to, and nothing else. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  configMap,
  engenho,
  example,
  fileWith,
  filled,
  start,
  temporaryDirectory,
} from "./support.ts";

const storeWith = async (manifests: string) => filled(await temporaryDirectory(), manifests);
const served = () => start(["serve", "memory:", "--port", "0"]).shows(/is at (\S+),/);
const names = async (kind: string, store: string) =>
  (await engenho("get", kind, "-A", "-o", "name", "-s", store)).printed;
const inShop = configMap("one, namespace: shop");

test.each([".", ".."])("delete refuses the name %s", async (name) => {
  const url = await filled(await served(), inShop);
  expect((await engenho("delete", "cm", name, "-n", "shop", "-s", url)).told).toContain(
    "not a valid name",
  );
  expect(await names("cm", url)).toBe("configmap/one");
});

test.each(["apply", "delete"])("%s refuses a file of another namespace than -n", async (verb) => {
  const [store, file] = [await storeWith(inShop), await fileWith("shop.yaml", inShop)];
  expect(await engenho(verb, "-f", file, "-n", "staging", "-s", store)).toMatchObject({
    status: 1,
    printed: "",
  });
  expect((await engenho(verb, "-f", file, "-n", "shop", "-s", store)).status).toBe(0);
});

test("copy does not take a store with only damaged files for empty", async () => {
  const [from, to] = [await storeWith(inShop), await storeWith(configMap("two"))];
  await writeFile(join(to, "ConfigMap/default/two.envelope"), "torn");
  expect((await engenho("copy", from, to)).told).toContain("has 1 resource, which would be gone");
});

test("delete waits for finalizers, but not for an object that is made again", async () => {
  const url = await filled(await served(), configMap("one, finalizers: [example.com/keep]"));
  expect((await engenho("delete", "svc/kubernetes", "-s", url)).status).toBe(0);
  const deleting = start(["delete", "cm/one", "-s", url]);
  await deleting.shows(/deleted/);
  expect(await Promise.race([deleting.ended, names("cm", url)])).toBe("configmap/one");
  await filled(url, configMap("one"));
  expect((await deleting.ended).status).toBe(0);
});

test("a Nomad job does not replace a Kubernetes Job of its name", async () => {
  const store = await storeWith(`
apiVersion: batch/v1
kind: Job
metadata: { name: report }
spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: b }] } } }`);
  expect((await engenho("apply", "-f", join(example, "jobs"), "-s", store)).status).toBe(1);
  expect(await names("jobs", store)).toBe("job.batch/report");
});

test("doctor moves nothing, even if the cluster file says misplaced: move", async () => {
  const otherwise = await storeWith(inShop);
  const store = {
    routes: [{ kinds: "ConfigMap", store: "memory:" }],
    otherwise,
    misplaced: "move",
  };
  const file = await fileWith(
    "cluster.yaml",
    JSON.stringify({ faces: [{ name: "shop", protocol: "kubernetes", store }] }),
  );
  expect((await engenho("doctor", file)).printed).toContain("run engenho serve first");
  expect(await names("cm", otherwise)).toBe("configmap/one");
});

test("get hides managedFields in metadata only", async () => {
  const store = await storeWith(inShop.replace("colour", "managedFields"));
  const { printed } = await engenho("get", "cm", "-A", "-o", "yaml", "-s", store);
  expect(printed.match(/managedFields.*/g)).toEqual(["managedFields: blue"]);
});

test("apply goes on when its output is no longer read", async () => {
  const store = await temporaryDirectory();
  const bin = join(import.meta.dirname, "../src/bin.ts");
  const child = spawn(process.execPath, [bin, "apply", "-f", "-", "-s", store]);
  child.stdout.destroy();
  child.stdin.end(configMap("a") + configMap("b") + configMap("c"));
  expect(await once(child, "exit")).toEqual([0, null]);
  expect(await names("cm", store)).toBe("configmap/a\nconfigmap/b\nconfigmap/c");
});
