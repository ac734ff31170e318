/** Ctrl-C while `apply` and `delete` have requests in flight. */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { createKubeFace } from "@engenho/kube-face";
import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { binFlags, engenhoBin } from "@engenho/testbed";
import { expect, test } from "vitest";
import { configMap, filled, fileWith } from "./support.ts";

const manifests = Array.from({ length: 200 }, (_, index) => configMap(`map-${index}`)).join("");

/** The signal is sent when the 40th write arrives. That write then waits for `answer`. */
async function interrupt(command: string, answer: (child: ChildProcess) => Promise<unknown>) {
  await using store = await createInMemoryBackend({ defaultNamespace: "default" });
  let child: ChildProcess | undefined;
  let writes = 0;
  const onWrite = async (): Promise<void> => {
    if (child === undefined || ++writes !== 40) return;
    child.kill("SIGINT");
    await answer(child);
  };
  const signalling = wrapBackend(store, {
    apply: (...args) => onWrite().then(() => store.apply(...args)),
    delete: (...args) => onWrite().then(() => store.delete(...args)),
  });
  await using face = await createKubeFace(signalling, { port: 0 });
  if (command === "delete") await filled(face.url, manifests);
  const file = await fileWith("all.yaml", manifests);
  const args = [...binFlags, engenhoBin, command, "-f", file, "-s", face.url];
  const running = (child = spawn(process.execPath, args));
  const [stdout, stderr, [, signal]] = await Promise.all([
    text(running.stdout),
    text(running.stderr),
    once(running, "close"),
  ]);
  const { items } = await store.list("ConfigMap", "default", "json");
  const changed = command === "apply" ? items.length : 200 - items.length;
  return { printed: stdout.match(/^configmap/gm)?.length, changed, stderr, signal };
}

test.for(["apply", "delete"])("%s prints all that it has changed", async (command) => {
  const { printed, changed, stderr, signal } = await interrupt(command, async () => {});
  expect({ printed, stderr, signal }).toEqual({ printed: changed, stderr: "", signal: "SIGINT" });
  expect(changed).toBeLessThan(200);
});

test("a store that does not answer only delays the end, and the command says so", async () => {
  const { stderr, signal } = await interrupt("apply", (child) => once(child, "exit"));
  expect(stderr).toContain("more may have changed");
  expect(signal).toBe("SIGINT");
});
