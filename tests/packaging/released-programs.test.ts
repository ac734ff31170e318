/** What was written for the first release works with the packages as they are packed now. */

import { existsSync, globSync, readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { etcd, serverForTests } from "@engenho/testbed";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { runCommand } from "../run-command.ts";
import { firstRelease, makeReleasedProject } from "./released-project.ts";

const repository = join(import.meta.dirname, "../..");
const server = await serverForTests(etcd);
/** Whole suites run here, beside whatever else the machine has to do. */
const timeout = 600_000;

let project: string;

beforeAll(async () => {
  project = await mkdtemp(join(tmpdir(), "engenho-released-"));
  await makeReleasedProject(project, inject("packedPackages"));
});

afterAll(() => rm(project, { recursive: true, force: true }));

test("every export is there, and the programs' types are right", { timeout }, async () => {
  const compilerOptions = {
    ...{ noEmit: true, strict: true, exactOptionalPropertyTypes: true, skipLibCheck: true },
    ...{ module: "nodenext", target: "es2024", lib: ["esnext"], allowImportingTsExtensions: true },
    ...{ types: ["node"], typeRoots: [join(repository, "node_modules/@types")] },
  };
  // Uses the testbed, which is no package for users.
  const exclude = ["node_modules", "examples/raft-cluster/test"];
  await writeFile(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, exclude }));
  await expectToRun("tsc", ["--project", "."]);
});

test("every subcommand and option is there", { timeout }, async () => {
  const commands: Readonly<Record<string, readonly string[]>> = JSON.parse(
    readFileSync(join(firstRelease, "commands.json"), "utf8"),
  );
  for (const [command, words] of Object.entries(commands)) {
    const [name, ...subcommand] = command.split(" ");
    const folder = name === "conformance" ? "conformance" : "backend-fs";
    const program = join("node_modules/@engenho", folder, "dist/cli/bin.js");
    const help = await expectToRun("node", [program, ...subcommand, "--help"]);
    const offered = [...help.matchAll(/^ {2}(\S+)/gm)].map(([, word]) => word);
    expect(offered, command).toEqual(expect.arrayContaining([...words]));
  }
});

test("the backends are conformant", { timeout }, async () => {
  const program = "node_modules/@engenho/conformance/dist/cli/bin.js";
  const examples = ["custom-backend", "plain-backend"];
  const subjects = examples.map((name) => `examples/${name}/conformance.ts`);
  // All that the contract promises, and of sudden ends and damage what each way in of a subject takes.
  const whole = "/^(CORE|WATCH|SNAP|CONC|EXT)-|^DUR-0(02|03|12)/";
  // Today's examples are judged whole by their own tests: while they are the same programs, some of each profile will do.
  const some = "/^(CORE|WATCH|SNAP|CONC|EXT)-00[1-4]|^DUR-0(02|12)/";
  const filter = process.env["SOAK"] !== "true" && examples.every(isUnchanged) ? some : whole;
  await expectToRun("node", [
    program,
    ...subjects,
    "--timeout=120",
    "--lives=1",
    "--filter",
    filter,
  ]);
});

test("the programs' own tests pass", { timeout }, async () => {
  // The suite as vitest's tests is what runs above.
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

/** Whether today's example has every source of the released one as it was. */
function isUnchanged(example: string): boolean {
  return globSync(`examples/${example}/*.ts`, { cwd: firstRelease }).every((path) => {
    const today = join(repository, path);
    return existsSync(today) && readFileSync(today).equals(readFileSync(join(firstRelease, path)));
  });
}

/** Gives what it writes. */
async function expectToRun(file: string, args: readonly string[]): Promise<string> {
  const { code, output } = await runCommand(file, args, project, process.env, timeout);
  expect(code, `${file} ${args.join(" ")}:\n${output}`).toBe(0);
  return output;
}
