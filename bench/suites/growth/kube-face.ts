/** The requests of the simulated API. The figures are the server's CPU time. */

import { setTimeout as sleep } from "node:timers/promises";
import type { BenchCase } from "../../src/bench-case.ts";
import { baselineCommand, type Server } from "../etcd-face/servers.ts";
import { command } from "../face/built-command.ts";
import { besideBaseline, growthCase, type Operation, type Subject } from "./growth-case.ts";
import { configMap, nameOf, namespaceSize, service, someNamespace, widget } from "./objects.ts";
import { serveFilled } from "./served.ts";

const allMaps = "/api/v1/configmaps";
const mapsIn = (namespace: string): string => `/api/v1/namespaces/${namespace}/configmaps`;
const someMaps = mapsIn(someNamespace);
const existing = `${someMaps}/${nameOf(0)}`;

interface Reply {
  readonly metadata: { readonly continue?: string; readonly resourceVersion: string };
}

async function send(
  { url }: Server,
  method: string,
  path: string,
  body?: object,
  type = "application/json",
): Promise<Reply> {
  const response = await fetch(url + path, {
    method,
    headers: { "content-type": type },
    ...(body && { body: JSON.stringify(body) }),
  });
  if (!response.ok) throw new Error(`${method} ${path} has failed: ${await response.text()}`);
  return (await response.json()) as Reply;
}

let updates = 0;

function update(server: Server): Promise<Reply> {
  const patch = { data: { text: `${updates++}` } };
  return send(server, "PATCH", existing, patch, "application/merge-patch+json");
}

function create(server: Server, call: number): Promise<unknown> {
  return send(server, "POST", someMaps, configMap(nameOf(`new-${call}`), someNamespace));
}

async function updateAndList(server: Server): Promise<void> {
  await update(server);
  await send(server, "GET", someMaps);
}

/** As kubectl asks. */
async function listPages(server: Server, afterPage?: typeof updateAndList): Promise<void> {
  for (let next: string | undefined = ""; next !== undefined;) {
    next = (await send(server, "GET", `${allMaps}?limit=500&continue=${next}`)).metadata.continue;
    await afterPage?.(server);
  }
}

/** Reads a watch until it has sent this text. */
async function watchUntil({ url }: Server, path: string, end: string): Promise<void> {
  const { body } = await fetch(`${url}${path}&watch=true`);
  let recent = "";
  for await (const chunk of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    recent = recent.slice(-end.length) + chunk;
    if (recent.includes(end)) return;
  }
  throw new Error(`the watch of ${path} has ended early`);
}

function watchState(server: Server, path: string, selector = ""): Promise<void> {
  const query = `sendInitialEvents=true&fieldSelector=${selector}`;
  return watchUntil(server, `${path}?${query}`, "initial-events-end");
}

async function fillNamespace(server: Server, call: number): Promise<void> {
  const name = `new-${call}`;
  await send(server, "POST", "/api/v1/namespaces", { metadata: { name } });
  for (let number = 0; number < namespaceSize; number++)
    await send(server, "POST", mapsIn(name), configMap(nameOf(number), name));
}

async function deleteNamespace(server: Server, call: number): Promise<void> {
  const path = `/api/v1/namespaces/new-${call}`;
  await send(server, "DELETE", path);
  while ((await fetch(server.url + path)).ok) await sleep(400);
}

const writes: readonly Operation<Server>[] = [
  { name: "create", job: "constant", shape: "one kind", run: create },
  { name: "patch", job: "constant", shape: "one kind", run: update },
  {
    name: "delete",
    job: "constant",
    shape: "one kind",
    before: create,
    run: (server, call) => send(server, "DELETE", `${someMaps}/${nameOf(`new-${call}`)}`),
  },
];

const others: readonly Operation<Server>[] = [
  { name: "get", job: "constant", run: (server) => send(server, "GET", existing) },
  { name: "discovery", job: "constant", run: (server) => send(server, "GET", "/apis") },
  {
    name: "server-side apply of a custom resource",
    job: "constant",
    run(server, call) {
      const name = `new-${call}`;
      const path = `/apis/example.com/v1/namespaces/${someNamespace}/widgets/${name}?fieldManager=bench`;
      const type = "application/apply-patch+yaml";
      return send(server, "PATCH", path, widget(name, someNamespace), type);
    },
  },
  {
    name: "create of a Service",
    job: "scan",
    calls: 20,
    run(server, call) {
      const path = `/api/v1/namespaces/${someNamespace}/services`;
      return send(server, "POST", path, service(`new-${call}`, someNamespace));
    },
  },
  {
    name: "delete that orphans",
    job: "scan",
    calls: 20,
    before: create,
    run: (server, call) =>
      send(server, "DELETE", `${someMaps}/${nameOf(`new-${call}`)}?propagationPolicy=Orphan`),
  },
  {
    name: "delete of a collection",
    job: "constant",
    calls: 5,
    before: fillNamespace,
    run: (server, call) => send(server, "DELETE", mapsIn(`new-${call}`)),
  },
  {
    name: "delete of a Namespace",
    job: "constant",
    calls: 1,
    before: fillNamespace,
    run: deleteNamespace,
  },
  {
    name: "a write and a namespace's list",
    job: "constant",
    shape: "one kind",
    run: updateAndList,
  },
  {
    name: "all pages",
    job: "linear",
    shape: "one kind",
    atMost: 15,
    run: (server) => listPages(server),
  },
  {
    name: "all pages, among writes",
    job: "linear",
    shape: "one kind",
    atMost: 15,
    run: (server) => listPages(server, updateAndList),
  },
  { name: "list", job: "linear", run: (server) => send(server, "GET", allMaps) },
  {
    name: "list by label",
    job: "linear",
    calls: 5,
    run: (server) => send(server, "GET", `${allMaps}?labelSelector=app=web`),
  },
  { name: "watch of a kind", job: "linear", run: (server) => watchState(server, allMaps) },
  {
    name: "watch of a namespace",
    job: "constant",
    calls: 100,
    run: (server) => watchState(server, someMaps),
  },
  {
    name: "watch of one object",
    job: "constant",
    shape: "one namespace",
    calls: 100,
    run: (server) => watchState(server, someMaps, `metadata.name=${nameOf(0)}`),
  },
  {
    name: "two writes and a resumed watch",
    job: "constant",
    calls: 100,
    async run(server) {
      const { resourceVersion } = (await update(server)).metadata;
      await update(server);
      await watchUntil(server, `${allMaps}?resourceVersion=${resourceVersion}`, "MODIFIED");
    },
  },
];

/** After a list, each write also keeps the list order. */
function subjectOf(bin: string): Subject<Server> {
  return {
    name: "simulated API",
    async open(shape, count) {
      const server = await serveFilled(bin, "kube-face", shape, count);
      await send(server, "GET", someMaps);
      return server;
    },
  };
}

const subject = subjectOf(command);
const baseline = baselineCommand === undefined ? undefined : subjectOf(baselineCommand);
const operations = [...writes, ...others];

export const kubeFaceCases: readonly BenchCase[] = [
  ...operations.map((operation) => growthCase(subject, operation)),
  ...(baseline ? operations.map((operation) => besideBaseline(subject, baseline, operation)) : []),
];
