/**
 * The last release's templates, examples and flags work with the current tarballs. pages.test.ts
 * and readme.test.ts run the code of its pages, including the examples that their READMEs start.
 */

import { cpSync, globSync, readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import {
  bun,
  etcd,
  findServer,
  minio,
  mysql,
  postgres,
  runtimeVariables,
  serverForTests,
  startEtcd,
  startMinio,
  startMysql,
  startPostgres,
  startValkey,
  valkey,
} from "@engenho/testbed";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { python } from "../programs/support.ts";
import { runCommand } from "../run-command.ts";
import { makeReleasedProject, programs, releasedPages } from "./released-project.ts";
import { partWith, vitestPart } from "./suite-part.ts";

const repository = join(import.meta.dirname, "../..");

// Only for a run that hangs. The suite has its own limits.
const timeout = 1_800_000;

/** The soak's runs of the suite take minutes each, and wait for most of that time. */
const ofSuite = { timeout, concurrent: process.env["SOAK"] === "true" };

/** Reaches each call of a driver. */
const part = [...partWith("CORE-08[02]", "WATCH-003", "SNAP-014", "EXT-001"), "--timeout=120"];

const conformance = "node_modules/.bin/conformance";

let project: string;

beforeAll(async () => {
  project = await mkdtemp(join(tmpdir(), "engenho-released-"));
  await makeReleasedProject(project, inject("packedPackages"));
});

afterAll(() => rm(project, { recursive: true, force: true }));

test("every export is there, and the programs' types are right", { timeout }, async () => {
  const compilerOptions = {
    noEmit: true,
    strict: true,
    exactOptionalPropertyTypes: true,
    skipLibCheck: true,
    module: "nodenext",
    target: "es2026",
    lib: ["esnext"],
    allowImportingTsExtensions: true,
    types: ["node"],
    typeRoots: [join(repository, "node_modules/@types")],
  };
  // That example needs Bun's types.
  const exclude = ["node_modules", "examples/bun-sqlite"];
  await writeFile(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, exclude }));
  await expectToRun(["tsc", "--project", "."]);
});

test("every subcommand and flag is offered", { timeout }, async () => {
  const commands: Readonly<Record<string, readonly string[]>> = JSON.parse(
    readFileSync(join(programs, "commands.json"), "utf8"),
  );
  for (const [command, flags] of Object.entries(commands)) {
    const help = await expectToRun([...`node_modules/.bin/${command}`.split(" "), "--help"]);
    expect(help.split(/[\s,]+/), command).toEqual(expect.arrayContaining([...flags]));
  }
});

/** The folders that the tests below run, each with its server if it needs one. */
const runs = [
  { folder: "templates/backend", expectToWork: runWithVitest },
  {
    folder: "templates/log",
    expectToWork: () => runPlugin("templates/log", "my-backend:./log.db"),
  },
  {
    folder: "templates/python",
    expectToWork: () => runProgram(`${python} templates/python/driver.py`),
  },
  { folder: "templates/go", expectToWork: runInGo },
  {
    folder: "templates/object-store",
    server: etcd,
    expectToWork: async () => {
      await using cluster = await startEtcd({ server: await findServer(etcd) });
      await runTemplate("object-store", `${cluster.endpoints[0]}/shop`);
    },
  },
  {
    folder: "templates/sql",
    server: mysql,
    expectToWork: async () => {
      await using database = await startMysql(await findServer(mysql));
      await runTemplate("sql", database.address);
    },
  },
  {
    folder: "templates/postgres",
    server: postgres,
    expectToWork: async () => {
      await using database = await startPostgres(await findServer(postgres));
      await runTemplate("postgres", database.address);
    },
  },
  {
    folder: "examples/driver-programs",
    expectToWork: () => runProgram(`${python} examples/driver-programs/shared.py`),
  },
  {
    folder: "examples/etcd-log",
    server: etcd,
    expectToWork: async () => {
      await using cluster = await startEtcd({ server: await findServer(etcd) });
      const address = `${cluster.endpoints[0]}/shop`.replace("http", "etcd-log");
      await runPlugin("examples/etcd-log", address);
    },
  },
  {
    folder: "examples/mysql",
    server: mysql,
    expectToWork: async () => {
      await using database = await startMysql(await findServer(mysql));
      await runPlugin("examples/mysql", database.address);
    },
  },
  {
    folder: "examples/redis",
    server: valkey,
    expectToWork: async () => {
      await using server = await startValkey(await findServer(valkey));
      await expectToRun([conformance, "./examples/redis/conformance.ts", ...part], {
        REDIS_STORE: `redis://127.0.0.1:${server.port}/shop`,
      });
    },
  },
  {
    folder: "examples/s3",
    server: minio,
    expectToWork: async () => {
      await using server = await startMinio(await findServer(minio));
      const address = `s3://${server.bucket}/shop?endpoint=http://127.0.0.1:${server.port}`;
      await runPlugin("examples/s3", `${address}&poll=250ms`, server.environment);
    },
  },
  { folder: "examples/bun-sqlite", server: bun, expectToWork: runOnBun },
  { folder: "examples/manifests", expectToWork: () => applyManifests("examples/manifests") },
  { folder: "examples/shop", expectToWork: () => applyManifests("examples/shop") },
  { folder: "examples/cluster", expectToWork: useClusterFile },
  { folder: "examples/serve", expectToWork: expectFlagsOfUnit },
];

test.for(runs)("$folder works", ofSuite, async ({ server, expectToWork }, { skip }) => {
  skip(server !== undefined && (await serverForTests(server)) === undefined);
  await expectToWork();
});

test("every template and example is run, here or by its README", () => {
  const byReadme = releasedPages("examples/*/README.md").map(({ path }) => dirname(path));
  const folders = globSync("{templates,examples}/*", { cwd: programs });
  expect([...runs.map(({ folder }) => folder), ...byReadme].toSorted()).toEqual(folders.toSorted());
});

test("a recorded list of known failures still covers its bug", ofSuite, async () => {
  const recording = join(repository, "tests/released/005-a429b29b");
  cpSync(join(recording, "programs"), join(project, ".known"), { recursive: true });
  const args = JSON.parse(readFileSync(join(recording, "data/known-failure.json"), "utf8"));
  await expectToRun([conformance, "./.known/known-bug.ts", ...args]);
});

async function runWithVitest(): Promise<void> {
  const template = join(project, "templates/backend");
  cpSync(join(template, "vitest.ts"), join(template, "conformance.test.ts"));
  await expectToRun(["vitest", "run", "--root", template, ...vitestPart], {
    TEST_ADDRESS: `my-backend:${join(project, "backend")}`,
  });
}

async function runTemplate(name: string, url: string): Promise<void> {
  await expectToRun([conformance, `./templates/${name}/conformance.ts`, ...part], {
    TEST_ADDRESS: url.replace(/^\w+/, "my-backend"),
  });
}

async function runPlugin(folder: string, address: string, variables?: object): Promise<void> {
  const backend = `${address.split(":")[0]}=./${folder}/src/plugin.ts`;
  await expectToRun([conformance, address, "--backend", backend, ...part], variables);
}

async function runProgram(command: string): Promise<void> {
  await expectToRun([conformance, "--exec", command, ...part]);
}

async function runInGo(): Promise<void> {
  await expectToRun(["go", "build", "-C", "templates/go", "-trimpath", "-o", "driver", "."], {
    PATH: [process.env["PATH"], "/usr/local/go/bin"].join(delimiter),
    CGO_ENABLED: "0",
  });
  await runProgram("templates/go/driver");
}

async function runOnBun(): Promise<void> {
  const { path } = await findServer(bun);
  const subject = ["sqlite:./shop", "--backend", "sqlite=./examples/bun-sqlite/plugin.ts"];
  await expectToRun([path, conformance, ...subject, ...part], runtimeVariables(project));
}

async function applyManifests(folder: string): Promise<void> {
  // These need the definitions of other projects.
  for (const file of globSync(join(project, folder, "{certificate-*,*.knative.*}"))) await rm(file);
  const store = ["--store", `./stores/${folder}`];
  await expectToRun(["node_modules/.bin/engenho", "apply", "-f", folder, ...store]);
  const listed = await expectToRun(["node_modules/.bin/engenho", "get", "deploy", "-A", ...store]);
  expect(listed).toContain("web");
}

async function useClusterFile(): Promise<void> {
  const store = ["--store", "examples/cluster/cluster.yaml#batch"];
  const manifests = ["-f", "examples/cluster/jobs"];
  await expectToRun(["node_modules/.bin/engenho", "apply", ...manifests, ...store]);
  const listed = await expectToRun(["node_modules/.bin/engenho", "get", "jobs.nomad", ...store]);
  expect(listed).toContain("report");
}

async function expectFlagsOfUnit(): Promise<void> {
  const unit = readFileSync(join(project, "examples/serve/engenho.service"), "utf8");
  const flags = /^ExecStart=engenho serve .*/m.exec(unit)?.[0].match(/--[\w-]+/g);
  const help = await expectToRun(["node_modules/.bin/engenho", "serve", "--help"]);
  expect(flags?.filter((flag) => !help.includes(flag))).toEqual([]);
}

/** Returns the command's output. */
async function expectToRun(command: readonly string[], variables: object = {}): Promise<string> {
  const [file = "", ...args] = command;
  const environment = { ...process.env, ...variables };
  const { code, output } = await runCommand(file, args, project, environment, timeout);
  expect(code, `${command.join(" ")}:\n${output}`).toBe(0);
  return output;
}
