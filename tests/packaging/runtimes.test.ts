/** The packed packages on Bun and Deno: the commands, the libraries, and the suite's mutants. */

import { once } from "node:events";
import { cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { Report } from "@engenho/conformance";
import { bun, deno, freePorts, runtimeVariables, serverForTests } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import {
  asUser,
  isRoot,
  run as runProgram,
  startServer,
  statusFor,
} from "../../packages/cli/test/other-users.ts";
import { mutants, soundSubjects } from "../../packages/conformance/mutants/index.ts";
import { type CommandResult, runCommand } from "../run-command.ts";
import { bundleJudge } from "./bundle-judge.ts";
import { installTarballs } from "./install-tarballs.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";
import { realKubectl, serve } from "./serve.ts";
import { partWith } from "./suite-part.ts";

const repository = join(import.meta.dirname, "../..");
const isSoak = process.env["SOAK"] === "true";

const runtimes = [
  {
    name: "Bun",
    program: await serverForTests(bun),
    run: "bun",
    start: "bunx --bun ",
    plugin: "./bun-sqlite.ts",
    peer: "dir:./peer",
    differing: [] as readonly string[],
  },
  {
    name: "Deno",
    program: await serverForTests(deno),
    run: "deno run -A --unstable-kv",
    start: "deno run -A --unstable-kv node_modules/.bin/",
    plugin: "./deno-kv.ts",
    peer: "memory:",
    differing: [
      // Its `writeSync` throws after a short write, which the report lists as a gap.
      "file-ignores-short-append",
      "file-ignores-short-copy",
      // Its HTTP client repeats a request, which fails the requirement before these bugs show.
      "error-reply-drops-part",
      "error-reply-had-no-effect",
    ],
  },
];

/** The requirements for kills, files, locks, idle time and unfinished requests. */
const sensitive = /^(?:DUR-00[13]|DUR-02[6-9]|CORE-017|CORE-120|CONC-018|WATCH-038|EXT-022)$/;
const chosen = mutants.filter(({ breaks, leaks }) => isSoak || leaks || sensitive.test(breaks[0]));

/** Outside the soak, the runtimes take the mutants in turn. The seed decides which one begins. */
function mutantsFor(runtime: string): readonly string[] {
  const seed = Number(process.env["SEED"]);
  return chosen
    .filter((_, index) => isSoak || runtimes[(index + seed) % runtimes.length]?.name === runtime)
    .map(({ id }) => id);
}

let project: string;
let judge: string;
let environment: NodeJS.ProcessEnv;

beforeAll(async () => {
  project = await mkdtemp(join(tmpdir(), "engenho-runtimes-"));
  await installTarballs(project, []);
  judge = await bundleJudge(project);
  await cp(join(import.meta.dirname, "runtimes"), project, { recursive: true });
  await cp(join(repository, "examples/bun-sqlite/plugin.ts"), join(project, "bun-sqlite.ts"));
  const [bin, temporary] = [join(project, "bin"), join(project, "tmp")];
  for (const directory of [bin, temporary]) await mkdir(directory);
  for (const { program } of runtimes)
    if (program !== undefined) await symlink(program.path, join(bin, program.name));
  await symlink("bun", join(bin, "bunx"));
  const newcomers = await newcomersEnvironment();
  environment = {
    ...newcomers,
    ...runtimeVariables(temporary),
    PATH: [bin, newcomers["PATH"]].join(delimiter),
    NODE_OPTIONS: undefined,
    TMPDIR: temporary,
    XDG_CACHE_HOME: temporary,
  };
});

afterAll(() => rm(project, { recursive: true, force: true }));

function shell(script: string, ...args: readonly string[]): Promise<CommandResult> {
  return runCommand("bash", ["-euc", script, "bash", ...args], project, environment);
}

test.skipIf(runtimes[0]?.program === undefined)(
  "Bun downloads nothing for a plugin outside a project",
  async () => {
    const requests: unknown[] = [];
    const registry = createServer((request, response) => {
      requests.push(request.url);
      response.writeHead(404).end();
    });
    await once(registry.listen(0, "127.0.0.1"), "listening");
    const outside = await mkdtemp(join(tmpdir(), "engenho-outside-"));
    onTestFinished(async () => {
      registry.close();
      await rm(outside, { recursive: true });
    });
    await writeFile(join(outside, "plugin.js"), 'export * from "@engenho/sdk";');
    const url = `http://127.0.0.1:${(registry.address() as AddressInfo).port}`;
    for (const [module, advice] of [
      ["./plugin.js", `install them in ${outside}`],
      ["some-package", "no such file or installed package"],
    ]) {
      const { output } = await shell(`cd ${outside}
        export BUN_CONFIG_REGISTRY=${url} NPM_CONFIG_REGISTRY=${url} npm_config_registry=${url}
        bun ${project}/node_modules/.bin/engenho get cm --store mine: --backend mine=${module}`);
      expect(output).toContain(advice);
    }
    expect(requests).toEqual([]);
  },
);

test.skipIf(runtimes[0]?.program === undefined)(
  "the Bun example adds no table to another program's database",
  async () => {
    const file = join(project, "foreign.db");
    const db = new DatabaseSync(file);
    db.exec("CREATE TABLE orders (id INTEGER)");
    db.close();
    const before = await readFile(file);
    const { output } = await shell(
      "bunx --bun engenho get configmaps --store mine:./foreign.db --backend mine=./bun-sqlite.ts",
    );
    expect(await readFile(file)).toEqual(before);
    expect(output).toContain("not a store");
  },
);

describe.for(runtimes)("$name", ({ name, program, run, start, plugin, peer, differing }) => {
  const backend = `--backend mine=${plugin}`;
  const conformance = `${start}conformance`;

  describe.skipIf(program === undefined)("from the tarballs", () => {
    test("its own backend passes in workers, and each report names the gaps", async () => {
      const part = partWith("CORE-017", "DUR-0(01|12|26|28)", "WATCH-038");
      const options = `${backend} --workers 2 --report ${name} --quick`;
      const { code, output } = await shell(`${conformance} mine:./a ${options} "$@"`, ...part);
      expect(code, output).toBe(0);
      const read = (ending: string): Promise<string> =>
        readFile(join(project, name, `conformance.${ending}`), "utf8");
      const { environment: platform, subjects } = JSON.parse(await read("json")) as Report;
      const runtime = `${name} ${program?.version}`;
      expect(platform.runtime).toBe(runtime);
      expect(subjects[0]?.requirements.filter(({ status }) => status !== "passed")).toEqual([]);
      for (const text of [
        output,
        ...(await Promise.all(["json", "md", "html", "xml"].map(read))),
      ]) {
        expect(text).toContain(runtime);
        expect(text).toContain("leaks of watchers");
      }
    });

    test("what a subject prints to its console has no secret", async () => {
      const source = `console.log("login with " + process.env.MYDB_PASSWORD);`;
      await writeFile(join(project, `prints-${name}.js`), source);
      const { output } = await shell(`MYDB_PASSWORD=hunter2 ${conformance} ./prints-${name}.js`);
      expect(output).toContain("login with ***");
    });

    test("engenho test runs the suite, and interop exchanges snapshots", async () => {
      const { code, output } = await shell(`
        ${start}engenho test mine:./b ${backend} --filter CORE-001
        ${conformance} interop mine:./b ${peer} ${backend}`);
      expect(code, output).toBe(0);
      expect(output).toContain("Nothing differs");
    });

    test.skipIf(realKubectl === undefined)("openStore reads what kubectl wrote", async () => {
      const address = `mine:./served-${name}`;
      const script = `exec ${start}engenho serve ${address} ${backend} --port 0`;
      const served = await serve(script, project, environment);
      await served.kubectl("create", "configmap", "greeting", "--from-literal=to=world");
      await served.stop();
      const read = await shell(`ENGENHO_BACKENDS=mine=${plugin} ${run} open-store.ts ${address}`);
      expect(read).toEqual({ code: 0, output: "greeting\n" });
    });

    test.runIf(isRoot).for(["kubernetes", "etcd"])(
      "serve refuses other users: %s",
      async (protocol) => {
        const flags = ["--protocol", protocol, "--port", "0"];
        const { url } = await startServer([...serveOn(run), ...flags], environment);
        expect(await statusFor([], `${url}/engenho/v1/snapshot`)).toBe(200);
        expect(await statusFor(asUser(65_534), `${url}/engenho/v1/snapshot`)).toBe(403);
      },
    );

    test("runSuite finds each kind of leak and stray error, and no false ones", async () => {
      const { code, output } = await shell(`${run} habits.ts`);
      expect(code, output).toBe(0);
      const { closed, leaked, strays } = JSON.parse(output) as Record<string, object>;
      const { file, ...handles } = leaked as Record<string, string>;
      expect(new Set(Object.values(closed ?? {})), output).toEqual(new Set(["conformant"]));
      expect(file).toContain("leaked the open file journal");
      for (const [habit, message] of Object.entries(handles))
        expect(message, habit).toMatch(/^leaked a [\w ]+ made at habits\.ts:\d+/);
      expect(strays).toEqual([expect.stringMatching(/stray$/), "uncaught error: stray"]);
    });

    test.for(["timer", "sleep"])("a %s fires early in an idle period", async (wait) => {
      const options = "--filter WATCH-038 --quick";
      const { code, output } = await shell(`WAIT=${wait} ${conformance} ./idle.ts ${options}`);
      expect(output).toContain("the backend is closed");
      expect(code).toBe(1);
    });

    test.for([
      ["own call", 1],
      ["named import", 1],
      ["rename", 0],
    ] as const)("a kill during a save by %s gives status %i", async ([way, status]) => {
      const script = `SAVE="$1" ${conformance} ./one-file.ts --filter DUR-026 --quick`;
      const { code, output } = await shell(script, way);
      expect(code, output).toBe(status);
    });

    test("the printed command repeats a failure on this runtime", async () => {
      const first = await shell(`WAIT=timer ${conformance} ./idle.ts --filter WATCH-038 --quick`);
      const replay = new RegExp(`${conformance} .*--seed.*`).exec(first.output)?.[0];
      const { code, output } = await shell(`WAIT=timer ${replay}`);
      expect(code, first.output + output).toBe(1);
      expect(output).toContain(`Not tested on ${name}`);
    });

    test("runSuite refuses an older version", async () => {
      const { code, output } = await shell(`${run} older-version.ts`);
      expect(output).toMatch(new RegExp(`${name} \\S+ or later is required, but this is v1.0.0`));
      expect(code).toBe(1);
    });

    test.for(["conformance mine:./c --smoke", "engenho serve mine:./c --port 0"])(
      "on Node, %s says which runtime the plugin needs",
      async (command) => {
        const { code, output } = await shell(`node node_modules/.bin/${command} ${backend}`);
        expect(output.split(`it needs ${name}: start this command with`), output).toHaveLength(2);
        expect(code).not.toBe(0);
      },
    );

    const killable = mutantsFor(name).filter((id) => !differing.includes(id));
    const correct = isSoak ? soundSubjects.map((subject) => subject.name) : [];
    test.concurrent.for([...killable, ...correct])("judges %s as on Node", async (id) => {
      // In order, because the suite may first say that it removed an earlier mutant's stores.
      const { output } = await shell(`${run} "$1" "$2" 2>&1`, judge, id);
      expect(output.trim().split("\n").at(-1), output).toBe("[]");
    });
  });
});

test.runIf(await serverForTests(deno))(
  "serve requires a token if Deno allows only its port",
  async () => {
    const [port] = await freePorts(1);
    const command = serveOn(`deno run --allow-net=127.0.0.1:${port} -E -R -W -S`);
    const variables = { ...environment, XDG_STATE_HOME: project };
    const { url } = await startServer([...command, "--port", `${port}`], variables);
    expect(await statusFor([], `${url}/engenho/v1/snapshot`)).toBe(401);
  },
);

test.runIf(await serverForTests(bun))("the Bun example's new store is private", async () => {
  const suite = "bunx --bun conformance mine:./private --backend mine=./bun-sqlite.ts";
  const script = `umask 022; ${suite} --filter CORE-029`;
  const { status, output } = await runProgram(
    ["env", "--chdir", project, "sh", "-c", script],
    environment,
  );
  expect(status, output).toBe(0);
  expect(output).not.toContain("other users can read");
});

function serveOn(runtime: string): readonly string[] {
  const inProject = ["env", "--chdir", project];
  return [
    ...inProject,
    ...runtime.split(" "),
    "node_modules/@engenho/cli/dist/bin.js",
    "serve",
    "memory:",
  ];
}
