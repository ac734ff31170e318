/** Runs the steps of the workflows that `conformance init` writes, as GitHub's runner does. */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { starts } from "../src/cli/init/starts.ts";
import { runHere } from "./support/run-command.ts";

const repository = join(import.meta.dirname, "../../..");

let place = "";
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), "init-workflow-"));
});
afterEach(() => rmSync(place, { recursive: true }));

const read = (path: string): string => readFileSync(join(place, path), "utf8");

/** Creates a package, and returns the text of its workflow's job and of each step. */
async function init(start: string, directory = ".") {
  await runHere(["init", join(place, directory), "--name=new", "--from", start]);
  const workflow = read(join(directory, ".github/workflows/conformance.yml"));
  const [job = "", ...steps] = workflow.replaceAll(/^ *#.*\n/gm, "").split(/^ {6}- /m);
  const stepWith = (text: string): string => steps.find((step) => step.includes(text)) ?? "";
  return {
    job,
    steps,
    suite: stepWith("--report"),
    summary: stepWith("GITHUB_STEP_SUMMARY"),
    upload: stepWith("upload-artifact"),
  };
}

function valueOf(key: string, text: string): string {
  const value = new RegExp(`^ *${key}: (.+)`, "m").exec(text)?.[1];
  if (value === undefined) throw new Error(`there is no ${key} in: ${text}`);
  return value;
}

/** The script is a file, because `bash -c` would replace itself with a single command. */
function startStep(step: string): ChildProcess {
  writeFileSync(join(place, "step.sh"), `${valueOf("run", step)}\n`);
  const env = { ...process.env, CI: "true", GITHUB_STEP_SUMMARY: join(place, "summary.md") };
  const shell = spawn("bash", ["-e", "step.sh"], {
    cwd: place,
    env,
    stdio: "ignore",
    detached: true,
  });
  onTestFinished(() => {
    try {
      if (shell.pid !== undefined) process.kill(-shell.pid, "SIGKILL");
    } catch {
      // The step has left no process behind.
    }
  });
  return shell;
}

/** Stands in for `npm ci`, with a subject that says when the checks have begun. */
function install(): void {
  for (const folder of [".bin", "@engenho"])
    mkdirSync(join(place, "node_modules", folder), { recursive: true });
  symlinkSync(join(repository, "packages/sdk"), join(place, "node_modules/@engenho/sdk"));
  const bin = join(import.meta.dirname, "../src/cli/bin.ts");
  const launcher = `#!/bin/sh\nexec '${process.execPath}' '${bin}' "$@"\n`;
  writeFileSync(join(place, "node_modules/.bin/conformance"), launcher, { mode: 0o755 });
  const subject = `import { writeFileSync } from "node:fs";
    import { createInMemoryBackend } from "@engenho/sdk";
    let opens = 0;
    function open() {
      if (++opens === 5) writeFileSync("begun", "");
      return createInMemoryBackend();
    }
    export default { name: "unfinished", open };`;
  writeFileSync(join(place, "conformance.ts"), subject);
}

test.for(starts)(
  "$name has the steps that are tested here, and time for the last ones",
  async ({ name }) => {
    const { job, steps, suite } = await init(name, "own");
    expect(steps).toEqual((await init("map", "tested")).steps);
    const limitOf = (text: string): number => Number(valueOf("timeout-minutes", text));
    expect(limitOf(suite)).toBeLessThan(limitOf(job));
  },
);

test("makes one default run, with the command of the package's script", async () => {
  const { steps } = await init("map");
  const { scripts } = JSON.parse(read("package.json"));
  expect(steps.join("").match(/(?<=run: ).*(?:npm test|conformance ).*/g)).toEqual([
    expect.stringContaining(`${scripts.conformance} --no-full `),
  ]);
});

// Dependabot updates only the latter.
test("uses the same versions of actions as this repository's workflows", async () => {
  const actionsIn = (text: string): string[] => text.match(/(?<=uses: )\S+/g) ?? [];
  const own = globSync(join(repository, ".github/workflows/*.yml")).flatMap((path) =>
    actionsIn(readFileSync(path, "utf8")),
  );
  const { steps } = await init("map");
  expect(own).toEqual(expect.arrayContaining(steps.flatMap(actionsIn)));
});

test.for([
  ["SIGINT", 130],
  ["SIGTERM", 143],
] as const)(
  "after %s to the step's shell, there is a summary and a page",
  async ([signal, status]) => {
    const { suite, summary, upload } = await init("map");
    install();
    const shell = startStep(suite);
    const exited = once(shell, "exit");
    await expect.poll(() => existsSync(join(place, "begun")), { timeout: 120_000 }).toBe(true);
    shell.kill(signal);
    expect(await exited).toEqual([status, null]);

    expect([valueOf("if", summary), valueOf("if", upload)]).toEqual(["always()", "always()"]);
    expect(await once(startStep(summary), "exit")).toEqual([0, null]);
    expect(read("summary.md")).toContain("unfinished");
    expect(read(join(valueOf("path", upload), "conformance.html"))).toContain("unfinished");
  },
);

test("the summary's step adds no second failure if the suite never ran", async () => {
  const { summary } = await init("map");
  expect(await once(startStep(summary), "exit")).toEqual([0, null]);
});
