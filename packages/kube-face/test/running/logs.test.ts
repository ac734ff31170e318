/** `pods/log`, and the subresources that need a connection to a container. */

import { expect, test } from "vitest";
import { pods, podSpec } from "../parity/client.ts";
import { serveRunner } from "./pod-runner.ts";

async function servePods() {
  const served = await serveRunner();
  const containers = ["web", "proxy"].map((name) => ({ name, image: "web:1" }));
  const initContainers = [{ name: "setup", image: "web:1" }];
  await served.client.ok("POST", pods, {
    metadata: { name: "one" },
    spec: { ...podSpec(), initContainers },
  });
  await served.client.ok("POST", pods, { metadata: { name: "two" }, spec: { containers } });
  return served;
}

test.each([
  ["one/log", { container: "web", follow: false, tail: undefined, since: undefined }],
  [
    "one/log?container=setup&tailLines=0&timestamps=true",
    { container: "setup", tail: 0, timestamps: true },
  ],
  ["two/log?container=proxy&sinceTime=2026-01-01T00:00:00Z", { since: new Date("2026-01-01") }],
  ["one/log?sinceSeconds=99999999999999999999", { since: new Date(0) }],
])("%s reaches the backend", async (path, selection) => {
  const { runner, client } = await servePods();
  expect(await client.ok("GET", `${pods}/${path}`)).toEqual({ message: "one\ntwo\n" });
  expect(runner.logCalls).toMatchObject([{ selection }]);
});

test.each([
  ["two/log", 400, /choose one of: \[web proxy\]/],
  ["one/log?container=other", 400, /other is not valid/],
  ["one/log?previous=true", 400, /^there is no previous run$/],
  ["one/log?tailLines=-1", 400, /tailLines/],
  ["one/log?limitBytes=0", 400, /limitBytes/],
  ["one/log?sinceTime=1", 400, /sinceTime/],
  ["one/log?sinceTime=2026-01-01T00:00:00Z&sinceSeconds=1", 400, /at most one/],
  ["three/log", 404, /not found/],
  ["one/exec", 501, /kubectl logs/],
  ["one/portforward", 501, /hostPort/],
])("%s is refused", async (path, status, message) => {
  const { client } = await servePods();
  expect(await client.send("GET", `${pods}/${path}`)).toMatchObject({
    status,
    body: { message: expect.stringMatching(message) },
  });
});

test("limitBytes ends a followed log", async () => {
  const { runner, client } = await servePods();
  expect(await client.ok("GET", `${pods}/one/log?follow=true&limitBytes=6`)).toEqual({
    message: "one\ntw",
  });
  expect(runner.logCalls[0]?.signal.aborted).toBe(true);
});

test.each(["client", "server"])("the backend stops following when the %s closes", async (side) => {
  const { runner, face } = await servePods();
  const reader = (await fetch(`${face.url}${pods}/one/log?follow=true`)).body?.getReader();
  await reader?.read();
  expect(runner.logCalls[0]?.signal.aborted).toBe(false);
  await (side === "client" ? reader?.cancel() : face.close());
  await expect.poll(() => runner.logCalls[0]?.signal.aborted, { timeout: 30_000 }).toBe(true);
});
