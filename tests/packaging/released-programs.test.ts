/** Programs written for a release work with the current tarballs. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  etcd,
  type Mysql,
  mysql,
  type Postgres,
  postgres,
  serverForTests,
  startEtcd,
  startMysql,
  startPostgres,
} from "@engenho/testbed";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { standardRecordings } from "../../tools/release/recordings.ts";
import { runCommand } from "../run-command.ts";
import {
  firstRelease,
  makeReleasedProject,
  releaseDirectory,
  releaseNames,
} from "./released-project.ts";
import { partWith, quickMode } from "./suite-part.ts";

const repository = join(import.meta.dirname, "../..");
const server = await serverForTests(etcd);
const mysqlServer = await serverForTests(mysql);
const postgresServer = await serverForTests(postgres);
/** For the templates that need a server. Undefined if that server is missing. */
const databases: Record<string, Mysql | Postgres | undefined> = {
  sql: mysqlServer && (await startMysql(mysqlServer)),
  postgres: postgresServer && (await startPostgres(postgresServer)),
};
afterAll(async () => {
  for (const database of Object.values(databases)) await database?.close();
});

// Only for a run that hangs. The suite has its own limits.
const timeout = 1_800_000;

const isSoak = process.env["SOAK"] === "true";

/** The soak's runs of the suite take minutes each, and wait for most of that time. */
const ofSuite = { timeout, concurrent: isSoak };

const programs: Readonly<Record<string, string>> = {
  conformance: "node_modules/@engenho/conformance/dist/cli/bin.js",
  engenho: "node_modules/@engenho/cli/dist/bin.js",
  "engenho-fs": "node_modules/@engenho/backend-fs/dist/cli/bin.js",
};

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
    target: "es2024",
    lib: ["esnext"],
    allowImportingTsExtensions: true,
    types: ["node"],
    typeRoots: [join(repository, "node_modules/@types")],
  };
  // That folder imports the testbed, which is not published.
  const exclude = ["node_modules", "examples/raft-cluster/test"];
  await writeFile(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, exclude }));
  await expectToRun("tsc", ["--project", "."]);
});

test("every subcommand and option is there", { timeout }, async () => {
  const commands: Readonly<Record<string, readonly string[]>> = JSON.parse(
    readFileSync(join(firstRelease, "commands.json"), "utf8"),
  );
  for (const [command, words] of Object.entries(commands)) {
    const help = await helpOf(command);
    const offered = [...help.matchAll(/^ {2}(\S+)/gm)].map(([, word]) => word);
    expect(offered, command).toEqual(expect.arrayContaining([...words]));
  }
});

test.for(releaseNames.filter((name) => name !== "001-c9df5b3a"))(
  "the %s release's flags are offered",
  { timeout },
  async (release) => {
    const commands: Readonly<Record<string, readonly string[]>> = JSON.parse(
      readFileSync(join(releaseDirectory(release), "commands.json"), "utf8"),
    );
    for (const [command, flags] of Object.entries(commands)) {
      const help = await helpOf(command);
      expect(help.split(/[\s,]+/), command).toEqual(expect.arrayContaining([...flags]));
    }
  },
);

test("the backends are conformant", ofSuite, async () => {
  const program = "node_modules/@engenho/conformance/dist/cli/bin.js";
  const examples = ["custom-backend", "plain-backend"];
  const subjects = examples.map((name) => `examples/${name}/conformance.ts`);
  // Of the durability profile, one requirement for each subject hook is enough.
  const forHooks = "DUR-0(02|03|12)";
  const selection = [...partWith(forHooks), "--skip", `/^(?!${forHooks})DUR-/`];
  await expectToRun("node", [program, ...subjects, "--timeout=120", "--lives=1", ...selection]);
});

test.for([
  [
    "plugin",
    [
      "sqlite:./shop.db",
      "--backend",
      "sqlite=./003-1e87bca0/programs/plugin.ts",
      ...partWith("DUR-00[23]"),
    ],
  ],
  ["subject", ["./003-1e87bca0/programs/sqlite-subject.ts", "--filter", "/^(DUR|EXT)-/"]],
  [
    "driver program",
    ["--exec", "python3 003-1e87bca0/programs/driver.py", "--filter", "/-00[1-4]/"],
  ],
] as const)("the third release's %s is conformant", ofSuite, async ([, args]) => {
  const program = "node_modules/@engenho/conformance/dist/cli/bin.js";
  await expectToRun("node", [program, ...args, ...quickMode]);
});

test("the fourth release's withPolling driver is conformant", ofSuite, async () => {
  const program = "node_modules/@engenho/conformance/dist/cli/bin.js";
  const subject = ["sqlite:./polled.db", "--backend", "sqlite=./004-1ba4795f/programs/plugin.ts"];
  await expectToRun("node", [program, ...subject, ...partWith("EXT-0(0.|17)"), ...quickMode]);
});

test("the fifth release's batchWrites driver is conformant", ofSuite, async () => {
  const program = "node_modules/@engenho/conformance/dist/cli/bin.js";
  const subject = [
    "my-backend:./batched.db",
    "--backend",
    "my-backend=./005-a429b29b/programs/plugin.ts",
  ];
  await expectToRun("node", [program, ...subject, ...partWith("CONC-0(01|13|17)"), ...quickMode]);
});

test("the fifth release's list of known failures still covers its bug", ofSuite, async () => {
  const program = "node_modules/@engenho/conformance/dist/cli/bin.js";
  const args = readFileSync(releaseDirectory("005-a429b29b/data/known-failure.json"), "utf8");
  await expectToRun("node", [program, "./005-a429b29b/programs/known-bug.ts", ...JSON.parse(args)]);
});

/** By content, so that a template which several releases share runs once. */
const templates = new Map<string, { release: string; template: string }>();
for (const { name: release, directory } of standardRecordings(repository))
  for (const template of readdirSync(join(directory, "programs")))
    // That one drops a statement's values, so it can only read (recorded-servers.test.ts).
    if (release !== "007-d9d656e7" || template !== "postgres")
      templates.set(contentOf(join(directory, "programs", template)), { release, template });

/** Reaches each call of a driver. The rest of a smoke run would repeat the newest template's. */
const ofOlderTemplates = partWith("CORE-08[02]", "WATCH-003", "SNAP-014", "EXT-001");

test.for([...templates.values()])(
  "the template $template of the release $release is conformant",
  ofSuite,
  async ({ release, template }, { skip }) => {
    const database = databases[template];
    if (template in databases && database === undefined) skip();
    // Until 0.3.0, this template had a driver for a directory.
    const hasDriver = existsSync(releaseDirectory(`${release}/programs/${template}/driver.ts`));
    const needsEtcd = template === "object-store" && !hasDriver;
    if (needsEtcd && server === undefined) skip();
    await using cluster = needsEtcd && server ? await startEtcd({ server }) : undefined;
    const url = cluster === undefined ? database?.address : `${cluster.endpoints[0]}/shop`;
    const address = url?.replace(/^\w+/, "my-backend") ?? `my-backend:./${release}-${template}`;
    const program = "node_modules/@engenho/conformance/dist/cli/bin.js";
    const backend = `my-backend=./${release}/programs/${template}/plugin.ts`;
    const isSmoke = release === releaseNames.at(-1) && !isSoak;
    const size = isSmoke ? ["--smoke"] : ["--quick", ...ofOlderTemplates];
    await expectToRun("node", [program, address, "--backend", backend, ...size]);
  },
);

test("the programs' own tests pass", { timeout }, async () => {
  // Leaves out the conformance tests, which the previous test has run.
  const files = ["examples/opentelemetry", "examples/plain-backend/test/plain"];
  await expectToRun("vitest", ["run", "--root", ".", "--testTimeout", String(timeout), ...files]);
});

test.skipIf(server === undefined)(
  "the cluster of three does what it did",
  { timeout },
  async () => {
    const output = await expectToRun("node", ["examples/raft-cluster/main.ts", server?.path ?? ""]);
    const readme = readFileSync(join(firstRelease, "examples/raft-cluster/README.md"), "utf8");
    const [, shown] = /^```text\n(.+?)^```$/ms.exec(readme) ?? [];
    expect(output).toBe(shown);
  },
);

const helpTexts = new Map<string, string>();

async function helpOf(command: string): Promise<string> {
  const [name = "", ...subcommand] = command.split(" ");
  const args = [programs[name] ?? name, ...subcommand, "--help"];
  const text = helpTexts.get(command) ?? (await expectToRun("node", args));
  helpTexts.set(command, text);
  return text;
}

function contentOf(directory: string): string {
  const files = readdirSync(directory).toSorted();
  return JSON.stringify(files.map((file) => [file, readFileSync(join(directory, file), "utf8")]));
}

/** Returns the command's output. */
async function expectToRun(file: string, args: readonly string[]): Promise<string> {
  const { code, output } = await runCommand(file, args, project, process.env, timeout);
  expect(code, `${file} ${args.join(" ")}:\n${output}`).toBe(0);
  return output;
}
