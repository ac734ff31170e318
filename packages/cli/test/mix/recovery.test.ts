/** What an operator does after a part is lost or damaged, by following the command's advice. */

import { readFile, rm, writeFile } from "node:fs/promises";
import { BackendError } from "@engenho/sdk";
import { expect, test } from "vitest";
import { openStore } from "../../src/index.ts";
import { configMap, definition, engenho, fileWith, names } from "../support.ts";
import { secret, siteWith, split } from "./site.ts";

const job = {
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name: "migrate", uid: "11111111-2222-3333-4444-555555555555", generation: 3 },
  spec: { template: { spec: { restartPolicy: "Never", containers: [{ name: "a", image: "a" }] } } },
  status: { succeeded: 1, conditions: [{ type: "Complete", status: "True" }] },
};

test("an object keeps its status only if it comes back with its uid, or has finished", async () => {
  const site = await siteWith({
    routes: [{ kinds: ["Job"], store: "./jobs" }],
    otherwise: "./rest",
  });
  const applied = async (manifest: {
    readonly metadata: { readonly name: string };
  }): Promise<unknown> => {
    expect(await site.apply(JSON.stringify(manifest))).toMatchObject({ status: 0 });
    const { stdout } = await engenho(
      "get",
      "job",
      manifest.metadata.name,
      "-o",
      "json",
      "-s",
      site.file,
    );
    const { metadata, status } = JSON.parse(stdout) as typeof job;
    return [metadata.generation, status.succeeded];
  };
  const running = { ...job, status: { succeeded: 7 } };
  const [withoutUid, withTakenUid, finishedWithoutUid] = [
    { ...running, metadata: { name: "new" } },
    { ...running, metadata: { ...job.metadata, name: "pasted" } },
    { ...job, metadata: { name: "done" } },
  ];
  expect(await applied(job)).toEqual([3, 1]);
  expect(await applied(running)).toEqual([3, 1]);
  expect(await applied(withoutUid)).toEqual([1, undefined]);
  expect(await applied(withTakenUid)).toEqual([1, undefined]);
  expect(await applied(finishedWithoutUid)).toEqual([1, 1]);
});

test("leftovers of a custom kind are saved and deleted in a part without its definition", async () => {
  const widget = (name: string): string =>
    `{ apiVersion: example.com/v1, kind: Widget, metadata: { name: ${name}, labels: { is: ${name} } } }\n---\n`;
  const site = await siteWith(
    { routes: [{ kinds: ["Widget.example.com"], store: "./one" }], otherwise: "./rest" },
    definition("Widget") + widget("a") + widget("b"),
  );
  const inPart = (...args: readonly string[]) => engenho(...args, "-s", site.path("one"));
  for (const kind of ["Widget.example.com", "widgets"])
    expect(await names(kind, site.path("one"))).toBe("widget.example.com/a\nwidget.example.com/b");
  expect((await inPart("get", "widget", "-l", "is=b")).stdout).toBe("NAME\nb");
  expect((await inPart("get", "widget", "-n", "other")).stdout).toBe("");
  expect((await inPart("get", "gadgets")).stderr).toContain("there is no kind gadgets");
  const saved = (await inPart("get", "widgets", "-A", "-o", "yaml")).stdout;
  expect((await inPart("apply", "-f", await fileWith("w.yaml", saved))).stderr).toContain(
    "CustomResourceDefinition first",
  );
  expect(await inPart("delete", "widget/a")).toMatchObject({ status: 0 });
  expect(await inPart("delete", "-f", await fileWith("b.yaml", widget("b")))).toMatchObject({
    status: 0,
  });
  expect(await names("widgets", site.file)).toBe("");
  expect((await site.apply(saved)).stdout).toBe(
    "widget.example.com/a created\nwidget.example.com/b created",
  );
});

test("a refusal has a line for each problem, and one line for a program", async () => {
  const routes = [...split.routes, { kinds: ["ConfigMap"], store: "./config" }];
  const site = await siteWith(
    { ...split, routes },
    secret("login") + configMap("a") + definition("Widget"),
  );
  for (const part of ["secrets", "config"]) await rm(site.path(part), { recursive: true });
  const { status, stderr } = await engenho("get", "cm", "-s", site.file);
  expect(status).toBe(1);
  expect(stderr.split("\n")).toEqual([
    `engenho get: ${site.file}:1: the mix is refused: a part is missing`,
    expect.stringMatching(/^ {2}the part .\/secrets is missing.*: mount its disk/),
    expect.stringMatching(/^ {2}the part .\/config is missing.*: mount its disk/),
    expect.stringMatching(/^ {2}engenho restore /),
    `  to go on anyway, run engenho forget ${site.file} ./secrets ./config, which`,
    expect.stringMatching(/^ {4}gives up the resources of .\/secrets/),
    expect.stringMatching(/^ {4}gives up the resources of .\/config/),
  ]);
  expect((await engenho("doctor", site.file)).stdout).toMatch(
    /^problem .*a part is missing\n +the part/m,
  );
  const error: unknown = await openStore(site.file).catch((cause: unknown) => cause);
  expect(BackendError.is(error, "conflict") && error.reason).toMatch(
    /^.*secrets is missing.*, which gives up.*, and gives up.*$/,
  );
});

test("doctor finds a damaged record, which the next apply repairs", async () => {
  const site = await siteWith(split);
  const record = await site.fileOf("secrets", "mix");
  await writeFile(
    record,
    (await readFile(record, "latin1")).replace('"mixes":', '"mixes"!'),
    "latin1",
  );
  const naming = expect.stringContaining("the mix record in ./secrets is damaged");
  expect(await engenho("doctor", site.file)).toMatchObject({ status: 3, stdout: naming });
  expect(await engenho("get", "cm", "-s", site.file)).toMatchObject({ status: 0, stderr: naming });
  expect(await site.apply(configMap("settings"))).toMatchObject({ status: 0, stderr: "" });
  expect(await engenho("doctor", site.file)).toMatchObject({ status: 0 });
});
