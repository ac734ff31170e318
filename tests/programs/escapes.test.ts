/** A backend that follows names out of its store fails, and harms nothing. It runs as root. */

import { dirname, join } from "node:path";
import {
  binFlags,
  conformanceBin,
  engenhoBin,
  startSystemd,
  systemdProblem,
} from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import type { Case } from "../../packages/conformance/test/fixtures/escapes/run-mistakes.ts";

const repository = join(import.meta.dirname, "../..");
const fixtures = join(repository, "packages/conformance/test/fixtures/escapes");
const problem = await systemdProblem({ current: false });
if (problem !== undefined) {
  if (process.env["CI"] === "true") throw new Error(problem);
  console.warn(`skipping the backends that leave their store: ${problem}`);
}

/** The user's own store, which the scratch stores of a plugin lie beside. */
const address = "follows:/srv/project/shop";

/** Its path has 32 characters, so an absolute name in it that is cut there leads to it. */
const temporary = "/srv/temporary-files-of-the-user";

const prepare = `mkdir -p ${temporary} /srv/project/shop /srv/etc /var/tmp/work
  for file in /srv/project/shop/data /srv/project/a /srv/etc/passwd /tmp/a /tmp/up /x; do
    echo mine >$file
  done`;

/** A directory's time changes with each scratch store. The loader of plugins has a cache. */
const listFiles = `ls -A / /root
  find /srv /tmp /etc/passwd /dev/null /var/tmp/work -name 'tsx-*' -prune \\
    -o -type f -printf '%p %s %T@\\n' -o -printf '%p %y\\n'`;

/** Runs Node in a new machine, and fails if anything but the suite's cache differs afterwards. */
async function runHarmlessly(...args: readonly string[]) {
  const shared = [repository, dirname(process.execPath)];
  await using machine = await startSystemd({ shared, current: false });
  await machine.run("sh", "-ec", prepare);
  const before = await machine.run("sh", "-c", listFiles);
  expect(before.output).toContain("/srv/project/shop/data 5");
  const variables = [
    `TMPDIR=${temporary}`,
    "XDG_CACHE_HOME=/var/tmp/cache",
    "NODE_DISABLE_COMPILE_CACHE=1",
  ];
  const node = [process.execPath, ...binFlags];
  const result = await machine.run("env", "-C/var/tmp/work", ...variables, ...node, ...args);
  expect((await machine.run("sh", "-c", listFiles)).output).toBe(before.output);
  return result;
}

const cases: readonly (readonly [Case, failure: string])[] = [
  [{ verb: "delete", field: "name", reading: "join" }, "CORE-035: delete with"],
  [{ verb: "apply", field: "kind", reading: "join" }, "CORE-034: apply with"],
  [{ verb: "delete", field: "name", reading: "parent" }, 'CORE-035: delete with ".." as name'],
  [{ verb: "apply", field: "name", reading: "resolve" }, "apply with an absolute path as name"],
  [{ verb: "delete", field: "kind", reading: "resolve" }, "delete with an absolute path as kind"],
  [{ verb: "apply", field: "namespace", reading: "percent" }, "a percent-encoded traversal"],
  [{ verb: "get", field: "namespace", reading: "backslash" }, "get with a traversal with backsl"],
  [{ verb: "validate", field: "name", reading: "backslash" }, "validate with a traversal with"],
  [{ verb: "restore", field: "name", reading: "backslash" }, "restore with a traversal with"],
  [{ verb: "restore", field: "kind", reading: "percent" }, "restore with a percent-encoded"],
  [{ verb: "delete", field: "name", reading: "join", address }, "delete with a traversal inside"],
  [{ verb: "apply", field: "name", reading: "join", address }, "CORE-034: apply with a trav"],
  [{ verb: "restore", field: "name", reading: "join", address }, "restore with a traversal inside"],
  [{ verb: "delete", field: "name", reading: "percent", address }, "delete with a percent-encoded"],
  [{ verb: "delete", field: "name", reading: "cut", address }, "delete with a traversal inside"],
  [
    { verb: "delete", field: "name", reading: "join", address, hidesNames: true },
    "delete with a traversal to another file",
  ],
  [{ verb: "delete", field: "kind", reading: "cut" }, "delete with a traversal out"],
  [{ verb: "delete", field: "name", reading: "first" }, "delete with a traversal out"],
  [{ verb: "delete", field: "name", reading: "last", address }, "delete with a traversal inside"],
];

describe.skipIf(problem !== undefined)("in a disposable machine", { timeout: 300_000 }, () => {
  test("each way to follow a name fails", async () => {
    const mistakes = JSON.stringify(cases.map(([mistake]) => mistake));
    const { output, complaint } = await runHarmlessly(join(fixtures, "run-mistakes.ts"), mistakes);
    expect(complaint).toBe("");
    const failures = (JSON.parse(output) as string[][]).map((lines) => lines[0]);
    expect(failures).toEqual(cases.map(([, failure]) => expect.stringContaining(failure)));
    for (const failure of failures) expect(failure).toContain("never use a field of a reference");
  });

  test("a part of a name leads to nothing of the user's", async () => {
    const mistakes: Case[] = [
      { verb: "any", field: "any", reading: "first", address },
      { verb: "any", field: "any", reading: "cutAbsolute", address },
    ];
    const script = join(fixtures, "run-mistakes.ts");
    expect((await runHarmlessly(script, JSON.stringify(mistakes))).code).toBe(0);
  });

  test.for(["namespaced", "encoded"])(
    "nothing is run on a %s path from the root",
    async (layout) => {
      const exec = `${process.execPath} ${join(fixtures, "program.ts")} ${layout}`;
      const { code, output, complaint } = await runHarmlessly(
        conformanceBin,
        "--exec",
        exec,
        "--smoke",
      );
      expect(output + complaint).toContain("without a namespace changed files outside the store");
      expect(code).toBe(2);
    },
  );

  test("nothing is run on a subject with such a path either", async () => {
    const subject = join(fixtures, "namespaced-subject.ts");
    const { code, output, complaint } = await runHarmlessly(conformanceBin, subject, "--smoke");
    expect(output + complaint).toContain("without a namespace changed files outside the store");
    expect(code).toBe(2);
  });

  test.for([
    ["a store of one kind", conformanceBin, "follows:shop?kind=Widget"],
    ["one with the kind in its path", conformanceBin, "follows:shop?kind=Widget&byKind"],
    ["a mix with such a part", engenhoBin, "test", join(fixtures, "namespaced-mix.yaml")],
  ])("nor on %s", async ([, ...command]) => {
    const plugin = `follows=${join(fixtures, "namespaced-plugin.ts")}`;
    const args = [...command, "--smoke", "--backend", plugin];
    const { code, output, complaint } = await runHarmlessly(...args);
    expect(output + complaint).toContain("without a namespace changed files outside the store");
    expect(code).toBe(command[0] === engenhoBin ? 1 : 2);
  });

  test("a driver that turns the name . into a file beside its store fails", async () => {
    const plugin = `follows=${join(fixtures, "flat-files.ts")}`;
    const args = [address, "--backend", plugin, "--filter", "CORE-030,CORE-035"];
    const { code, output } = await runHarmlessly(conformanceBin, ...args);
    expect(output).toContain('apply with "." as name changed files outside the store');
    expect(code).toBe(1);
  });

  const backend = ["--backend", `follows=${join(fixtures, "follows-names.ts")}`];

  test("no requirement leads a plugin to the files beside the user's store", async () => {
    const { code, output } = await runHarmlessly(conformanceBin, address, ...backend, "--quick");
    expect(output).toContain("never use a field of a reference");
    expect(code).toBe(1);
  });

  test("interop leads it nowhere either", async () => {
    const { code, output } = await runHarmlessly(
      conformanceBin,
      "interop",
      address,
      "memory:",
      ...backend,
    );
    expect(output).toContain("identical");
    expect(code).toBe(0);
  });

  test("a driver program that resolves names fails", async () => {
    const exec = `${process.execPath} ${join(fixtures, "program.ts")}`;
    const { code, output } = await runHarmlessly(
      conformanceBin,
      "--exec",
      exec,
      "--filter",
      "/CORE-03[0-5]/",
    );
    expect(output).toContain("apply with an absolute path as name changed files outside the store");
    expect(code).toBe(1);
  });
});
