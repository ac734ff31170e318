/** Other projects' clients and test suites, run against this server over TLS. */

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readYaml, writeJson } from "@engenho/sdk";
import { goSuiteForTests, pythonClientForTests } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { type JsonObject, parseJson } from "../../src/values/json.ts";
import { Shell } from "../alike/run-commands.ts";
import { certificate } from "../certificate.ts";
import { Client } from "../parity/client.ts";
import { definitions, serve } from "../support.ts";

const isSoak = process.env["SOAK"] === "true";
const timeout = 1_200_000;
const controllerRuntime = "sigs.k8s.io/controller-runtime";

async function openServer(): Promise<{ readonly shell: Shell; readonly client: Client }> {
  const tls = certificate();
  const token = "secret";
  const { face } = await serve({ tls, token });
  const shell = await Shell.open(undefined, face.kubeconfig);
  onTestFinished(() => shell[Symbol.asyncDispose]());
  return { shell, client: new Client({ url: face.url, ca: tls.cert, token }) };
}

/** Version 34 sends `watch=True`, and version 37 validates every response. */
for (const version of isSoak ? ["34.1.0", "37.0.3"] : ["37.0.3"]) {
  const modules = await pythonClientForTests(version);

  test.skipIf(!modules)(`the Python client ${version} works`, { timeout }, async () => {
    const { shell } = await openServer();
    const script = join(import.meta.dirname, "python-client.py");
    const output = await shell.run(`PYTHONPATH='${modules}' python3 '${script}'`, timeout);
    expect(output).toMatch(/exit 0\n$/);
    expect(JSON.parse(/^\{.*$/m.exec(output)?.[0] ?? "")).toEqual({
      patched: { n: "2" },
      events: [
        ["MODIFIED", "a"],
        ["DELETED", "a"],
      ],
      deletedPod: "web:1",
      deletedService: 80,
    });
  });
}

const packages = [
  { path: "pkg/client", specs: 312 },
  // 15 more specs expect a timeout from a call that is already cancelled. They pass only while the
  // informer has not synced, so any correct server fails them if it answers before the call looks.
  { path: "pkg/cache", specs: 261, skip: "cancelled" },
  { path: "pkg/controller/controllerutil", specs: 60 },
];

for (const { path, specs, skip } of isSoak ? packages : packages.slice(0, 1)) {
  const suite = await goSuiteForTests(controllerRuntime, path);

  test.skipIf(!suite)(`controller-runtime's ${path} passes`, { timeout }, async () => {
    const { shell } = await openServer();
    const directory = join(suite?.moduleDirectory ?? "", path);
    const flags = ["-test.timeout=0", "-ginkgo.no-color", "-ginkgo.seed=1"];
    if (skip) flags.push(`-ginkgo.skip=${skip}`);
    const command = `cd '${directory}' && USE_EXISTING_CLUSTER=true '${suite?.path}' ${flags.join(" ")}`;
    expect(await shell.run(command, timeout)).toContain(`${specs} Passed | 0 Failed`);
  });
}

const gateway = await goSuiteForTests("sigs.k8s.io/gateway-api", "pkg/test/cel");

function documentsIn(pattern: string): readonly JsonObject[] {
  const files = globSync(join(gateway?.moduleDirectory ?? "", pattern)).toSorted();
  return files
    .flatMap((file) => readFileSync(file, "utf8").split(/^---.*$/m))
    .filter((text) => /^kind:/m.test(text))
    .map((text) => Buffer.from(writeJson(readYaml(Buffer.from(text)))).toString())
    .map((json) => parseJson(json) as JsonObject);
}

test.skipIf(!gateway)("Gateway API's tests and examples pass", { timeout }, async () => {
  const { shell, client } = await openServer();
  const plurals = new Map<unknown, string>();
  for (const definition of documentsIn("config/crd/standard/*.yaml")) {
    expect(await client.send("POST", definitions, definition)).toMatchObject({
      status: 201,
      warnings: [],
    });
    const { names, scope } = definition["spec"] as { names: Record<string, string>; scope: string };
    plurals.set(names["kind"], `${scope === "Cluster" ? "" : "namespaces/x/"}${names["plural"]}`);
  }

  const output = await shell.run(`'${gateway?.path}' -test.v`, timeout);
  expect(output).toMatch(/exit 0\n$/);
  // 130 cases, and the 11 tests that contain them.
  expect(output.match(/--- PASS/g)).toHaveLength(141);

  const examples = documentsIn("examples/standard/**/*.yaml").filter(({ kind }) =>
    plurals.has(kind),
  );
  expect(examples.length).toBeGreaterThan(50);
  for (const example of examples) {
    const path = `/apis/${example["apiVersion"] as string}/${plurals.get(example["kind"])}?dryRun=All`;
    const reply = await client.send("POST", path, { ...example, metadata: { name: "example" } });
    expect(reply).toMatchObject({ status: 201, warnings: [] });
  }
});
