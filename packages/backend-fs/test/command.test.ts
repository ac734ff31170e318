/** The `engenho-fs` command: its output, its exit status and the files that it leaves. */

import { spawnSync, type SpawnSyncOptions } from "node:child_process";
import {
  chmodSync,
  closeSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { stripVTControlCharacters } from "node:util";
import { writeOutputFile } from "@engenho/sdk/internal";
import { expect, onTestFinished, test, vi } from "vitest";
import { main } from "../src/cli/main.ts";
import type * as probes from "../src/cli/probe-root.ts";
import { platformSections } from "../src/cli/platform-sections.ts";
import type { PlatformFindings } from "../src/evidence/examine-platform.ts";
import { fillUp, mountFilesystem } from "./mounted-filesystem.ts";
import { failureOf, makeDirectory, open, podManifest } from "./support.ts";

const bin = fileURLToPath(new URL("../src/cli/bin.ts", import.meta.url));

interface Run {
  readonly status: number | null;
  readonly output: string;
  readonly complaint: string;
}

/** Runs the command in a child process. */
function spawned(
  args: readonly string[],
  environment: NodeJS.ProcessEnv = {},
  options: SpawnSyncOptions = {},
): Run {
  const { NO_COLOR: _, FORCE_COLOR: __, ...inherited } = process.env;
  const all = ["--conditions=@engenho/source", bin, ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, all, {
    env: { ...inherited, ...environment },
    ...options,
    encoding: "utf8",
  });
  return { status, output: stdout, complaint: stderr };
}

/** Runs the command in this process, which is faster than spawning it. */
async function run(args: readonly string[]): Promise<Run> {
  let [output, complaint] = ["", ""];
  const status = await main(args, {
    print: (line) => void (output += `${line}\n`),
    printError: (line) => void (complaint += `${line}\n`),
    paint: (_, text) => text,
  });
  return { status, output, complaint };
}

/** A closed store with one resource, one corrupt file and one foreign file. Its group may read. */
async function usedRoot(): Promise<string> {
  const root = makeDirectory();
  chmodSync(root, 0o2750);
  const backend = await open(root, { faceName: "kubernetes" });
  for (const name of ["a", "b"]) await backend.apply("yaml", podManifest(name));
  await backend.close();
  writeFileSync(join(root, "Pod/default/b.envelope"), "torn");
  writeFileSync(join(root, "README"), "mine");
  return root;
}

/** Intercepts the probing of a directory by an in-process command. */
const probing = vi.hoisted(() => ({ meanwhile: (): void => {} }));

vi.mock("../src/cli/probe-root.ts", async (importOriginal) => {
  const original = await importOriginal<typeof probes>();
  const probeRoot: typeof probes.probeRoot = (root) => {
    probing.meanwhile();
    return original.probeRoot(root);
  };
  return { ...original, probeRoot };
});

/** The durability that works wherever tests run: temporary directories may be on tmpfs. */
const anywhere = ["--durability", "process"];

const profileIn = (directory: string): string => join(directory, "profile.json");

test("bless writes a profile that both the store and verify accept", async () => {
  const root = makeDirectory();
  const profile = profileIn(makeDirectory());
  const asked = [root, "--profile", profile];
  expect(spawned(["bless", ...asked, ...anywhere])).toMatchObject({ status: 0, complaint: "" });
  expect(spawned(["verify", ...asked]).status).toBe(0);
  const backend = await open(root, { platformProfile: profile, durability: "process" });
  expect(backend.diagnostics()).toMatchObject({ platform: { profile } });
  expect(readdirSync(root).sort()).toEqual([".gitattributes", "_lock", "_meta.json"]);
  await backend.close();
  // The durability comes from the profile.
  expect(spawned(["doctor", ...asked]).status).toBe(0);
});

test("bless does not replace an existing profile without --force", async () => {
  const root = makeDirectory();
  const profile = profileIn(makeDirectory());
  writeFileSync(profile, "mine");
  const refused = await run(["bless", root, "--profile", profile, ...anywhere]);
  expect(refused.status).toBe(2);
  expect(refused.complaint).toBe(
    `engenho-fs: ${profile} already exists; use --force to replace it\n`,
  );
  expect(readFileSync(profile, "utf8")).toBe("mine");
});

test("an exclusive write creates the file or fails, also on filesystems without hard links", async ({
  skip,
}) => {
  const directory = await mountFilesystem("exfat", skip);
  const path = profileIn(directory);
  const options = { mode: 0o644, replaces: false };
  expect(await writeOutputFile(path, "first", options)).toBe(true);
  expect(await writeOutputFile(path, "second", options)).toBe(false);
  expect(readFileSync(path, "utf8")).toBe("first");
  expect(readdirSync(directory)).toEqual(["profile.json"]);
});

test("--force does not replace a file that appears during the probe", async () => {
  const [root, profile] = [makeDirectory(), profileIn(makeDirectory())];
  probing.meanwhile = () => writeFileSync(profile, "mine");
  onTestFinished(() => void (probing.meanwhile = () => {}));
  const { status, complaint } = await run([
    "bless",
    root,
    "--profile",
    profile,
    "--force",
    ...anywhere,
  ]);
  expect(status).toBe(2);
  expect(complaint).toContain(`${profile} already exists`);
  expect(readFileSync(profile, "utf8")).toBe("mine");
});

test("--force replaces a profile, also through a link, but no other file", async () => {
  const [root, directory] = [makeDirectory(), makeDirectory()];
  const bless = (name: string): Promise<Run> =>
    run(["bless", root, "--profile", join(directory, name), "--force", ...anywhere]);
  expect((await bless("profile.json")).status).toBe(0);
  const before = lstatSync(profileIn(directory)).ino;
  symlinkSync("profile.json", join(directory, "link.json"));
  expect((await bless("link.json")).status).toBe(0);
  expect(lstatSync(join(directory, "link.json")).isSymbolicLink()).toBe(true);
  expect(lstatSync(profileIn(directory)).ino).not.toBe(before);
  writeFileSync(join(directory, "mine"), "mine");
  mkdirSync(join(directory, "directory"));
  for (const name of ["mine", "directory"]) {
    const { status, complaint } = await bless(name);
    expect(status).toBe(2);
    expect(complaint).toContain(`${join(directory, name)} is not a valid profile`);
  }
  expect(readFileSync(join(directory, "mine"), "utf8")).toBe("mine");
  expect(readdirSync(directory).sort()).toEqual(["directory", "link.json", "mine", "profile.json"]);
});

test.each(["profile.json", "_meta.json", "new/../_lock"])(
  "bless refuses to write %s inside the root",
  async (name) => {
    const root = makeDirectory();
    await (await open(root)).close();
    mkdirSync(join(root, "new"));
    const before = readFileSync(join(root, "_meta.json"), "utf8");
    const path = `${root}/${name}`;
    const { status } = await run(["bless", root, "--profile", path, "--force", ...anywhere]);
    expect(status).toBe(2);
    expect(readFileSync(join(root, "_meta.json"), "utf8")).toBe(before);
    expect(readdirSync(root).sort()).toEqual([".gitattributes", "_lock", "_meta.json", "new"]);
  },
);

test("on a full disk the comparison is partial and the exit status is 2", async ({ skip }) => {
  const root = await mountFilesystem("tmpfs", skip);
  await (await open(root, { durability: "process" })).close();
  const directory = makeDirectory();
  const asked = [root, "--profile", profileIn(directory)];
  expect((await run(["bless", ...asked, ...anywhere])).status).toBe(0);
  fillUp(root);
  const verified = await run(["verify", ...asked]);
  expect(verified.status).toBe(2);
  expect(verified.output).toMatch(/store_path\.file_sync +! not probed\n/);
  const looked = await run(["doctor", ...asked, "--json"]);
  expect(looked.status).toBe(2);
  expect(JSON.parse(looked.output)).toMatchObject({
    healthy: false,
    problems: [],
    unknown: expect.arrayContaining(["store_path.file_sync could not be probed: the disk is full"]),
  });
  const other = join(directory, "other.json");
  const blessed = await run(["bless", root, "--profile", other, ...anywhere]);
  expect(blessed.status).toBe(2);
  expect(blessed.complaint).toContain("cannot create a profile on a full disk");
  expect(readdirSync(directory)).toEqual(["profile.json"]);
});

test("verify lists the properties that differ and exits with 1", async () => {
  const root = makeDirectory();
  const profile = profileIn(makeDirectory());
  await run(["bless", root, "--profile", profile, ...anywhere]);
  const other = await run(["verify", root, "--profile", profile, "--json"]);
  expect(JSON.parse(other.output)).toEqual({
    root,
    profile,
    matches: true,
    differences: [],
    untried: [],
  });
  writeFileSync(profile, readFileSync(profile, "utf8").replace('"made"', '"refused"'));
  const invalid = await run(["verify", root, "--profile", profile]);
  expect(invalid).toMatchObject({ status: 1, output: "" });
  expect(invalid.complaint).toContain("fingerprint_crc32");
});

test("tmpfs does not support durability power-loss", async ({ skip }) => {
  const disk = makeDirectory();
  const profile = profileIn(makeDirectory());
  await run(["bless", disk, "--profile", profile, ...anywhere]);
  const root = await mountFilesystem("tmpfs", skip);
  const refused = await run(["probe", root, "--json"]);
  expect(refused.status).toBe(1);
  expect(JSON.parse(refused.output)).toMatchObject({
    durability: "power-loss",
    admission: null,
    obstacles: ["is in memory and cannot survive a power loss"],
    evidence: { storePath: { filesystem: "tmpfs" } },
  });
  expect((await run(["probe", root, "--durability", "process"])).status).toBe(0);
  expect((await run(["bless", root, "--profile", profileIn(makeDirectory())])).status).toBe(1);
  const differs = await run(["verify", root, "--profile", profile]);
  expect(differs.status).toBe(1);
  expect(differs.output).toMatch(/store_path\.filesystem +✗ "tmpfs", expected "/);
});

test("doctor checks the store too, and exits with 1 if a file is corrupt", async () => {
  const root = await usedRoot();
  const { status, output } = await run(["doctor", root, ...anywhere]);
  expect(status).toBe(1);
  const damaged = join(root, "Pod/default/b.envelope");
  expect(output).toMatch(/resources +1\n/);
  expect(output).toContain(`✗ ${damaged}: `);
  expect(output).toContain("! README: not a resource");
  expect(output.trimEnd().split("\n").at(-1)).toBe("✗ 1 problem");
  const { problems, store } = JSON.parse(
    (await run(["doctor", root, "--json", ...anywhere])).output,
  ) as {
    problems: string[];
    store: object;
  };
  expect(problems.filter((problem) => problem.startsWith(damaged))).toHaveLength(1);
  expect(store).toMatchObject({ faceName: "kubernetes", counts: { resources: 1, damaged: 1 } });
});

test.each([
  ["_tmp/notes", "does not belong to the store"],
  ["_restore/intent.json", "a committed restore cannot be finished"],
  ["_journal/1", "has a corrupt record"],
])("doctor reports that %s would keep the store from opening", async (path, why) => {
  const root = makeDirectory();
  await (await open(root)).close();
  mkdirSync(join(root, dirname(path)));
  writeFileSync(join(root, path), "torn");
  writeFileSync(join(root, dirname(path), "2"), "");
  const { status, output } = await run(["doctor", root, ...anywhere]);
  expect(output).toMatch(new RegExp(`cannot be opened +✗ ${join(root, path)} .*${why}`));
  expect(status).toBe(1);
  expect((await failureOf(open(root))).message).toContain(why);
});

test("doctor reports a committed restore that could not be finished", async () => {
  const root = await usedRoot();
  mkdirSync(join(root, "_restore"));
  const intent = { version: 1, put: [], remove: ["Pod/default/a.envelope"] };
  writeFileSync(join(root, "_restore/intent.json"), JSON.stringify(intent));
  // Another user in the owner's group: users outside it cannot read the files.
  const other = process.getuid?.() === 0 ? { uid: 65_534, gid: process.getgid?.() } : {};
  for (const path of ["", "_restore", "_restore/intent.json", "_lock", "_meta.json"])
    chmodSync(join(root, path), 0o777);
  chmodSync(join(root, "Pod/default"), 0o555);
  onTestFinished(() => chmodSync(join(root, "Pod/default"), 0o755));
  const asked = ["doctor", root, ...anywhere, "--json"];
  const refused = spawned(asked, {}, { ...other, cwd: "/" });
  expect(refused.status).toBe(1);
  const why = `cannot write in the directory ${join(root, "Pod/default")}: permission denied`;
  const { problems } = JSON.parse(refused.output) as { readonly problems: readonly string[] };
  expect(problems).toContainEqual(expect.stringContaining(why));
  // A user without any write access does not get this report.
  chmodSync(root, 0o555);
  onTestFinished(() => chmodSync(root, 0o755));
  expect(spawned(asked, {}, { ...other, cwd: "/" }).output).not.toContain(why);
});

test("control characters in file names are escaped", async () => {
  const root = await usedRoot();
  writeFileSync(join(root, "x\n\u001b[32m✓ healthy\u202e"), "");
  const { output } = await run(["doctor", root, ...anywhere]);
  expect(output).toContain("! x\\u000a\\u001b[32m✓ healthy\\u202e: not a resource\n");
  const { complaint } = await run(["probe", "/nowhere\u001b[2J", ...anywhere]);
  expect(complaint).toBe("engenho-fs: the directory /nowhere\\u001b[2J does not exist\n");
});

test("doctor works while the store is open; probe names the holder and exits with 2", async () => {
  const root = makeDirectory();
  const backend = await open(root);
  await backend.apply("yaml", podManifest("a"));
  const looked = spawned(["doctor", root]);
  expect(looked.status).toBe(0);
  expect(looked.output).toMatch(/not probed +! the store /);
  expect(looked.output).toContain(`${root} is open in process ${process.pid}`);
  expect(looked.output).toMatch(/resources +1\n/);
  const probed = spawned(["probe", root, "--json"]);
  expect(probed.status).toBe(2);
  expect(JSON.parse(probed.output)).toMatchObject({ error: { code: "locked" } });
});

test("doctor reads the profile while the store is open, and says that it was not compared", async () => {
  const root = makeDirectory();
  const profile = profileIn(makeDirectory());
  spawned(["bless", root, "--profile", profile, ...anywhere]);
  await open(root);
  const looked = spawned(["doctor", root, "--profile", profile, "--json"]);
  expect(looked.status).toBe(2);
  const { healthy, problems, unknown } = JSON.parse(looked.output) as Record<string, unknown>;
  expect({ healthy, problems }).toEqual({ healthy: false, problems: [] });
  expect(unknown).toEqual([expect.stringContaining(`${profile} was not compared: the store `)]);
  writeFileSync(profile, "garbage");
  const invalid = spawned(["doctor", root, "--profile", profile]);
  expect(invalid.status).toBe(1);
  expect(invalid.output).toContain(`✗ the profile ${profile} is invalid: it is not JSON`);
});

test("doctor checks a store with read permission only", async () => {
  const root = await usedRoot();
  chmodSync(join(root, "_lock"), 0o444);
  chmodSync(root, 0o555);
  onTestFinished(() => chmodSync(root, 0o755));
  // Another user in the owner's group: users outside it cannot read the files.
  const other = process.getuid?.() === 0 ? { uid: 65_534, gid: process.getgid?.() } : {};
  const asked = ["doctor", root, ...anywhere, "--json"];
  const { status, output } = spawned(asked, {}, { ...other, cwd: "/" });
  expect(status).toBe(1);
  expect(JSON.parse(output)).toMatchObject({
    problems: [expect.stringContaining("b.envelope")],
    platform: { notTried: expect.stringContaining("permission denied") },
    store: { counts: { resources: 1, damaged: 1 } },
  });
});

test("a failure to write the output is reported in one line with exit status 2", () => {
  const full = openSync("/dev/full", "w");
  const { status, complaint } = spawned(["--help"], {}, { stdio: ["ignore", full, "pipe"] });
  closeSync(full);
  expect(status).toBe(2);
  expect(complaint).toMatch(/^engenho-fs: cannot write output: ENOSPC.*\n$/);
});

test("an unexpected error is reported in one line with exit status 2", async () => {
  const complaints: string[] = [];
  const print = (): never => {
    throw new Error("out of paper");
  };
  const printError = (line: string): void => void complaints.push(line);
  const status = await main(["--help"], { print, printError, paint: (_, text) => text });
  expect({ status, complaints }).toEqual({ status: 2, complaints: ["engenho-fs: out of paper"] });
});

test("a filesystem that normalises Unicode or ignores case is only a warning", async () => {
  const { evidence } = (await open(makeDirectory())).diagnostics()["platform"] as PlatformFindings;
  const storePath = { ...evidence.storePath, unicode: "folded", letterCase: "folded" } as const;
  const facts = platformSections({ ...evidence, storePath }).flatMap((section) => section.facts);
  const markOf = (label: string): unknown => facts.find((fact) => fact.label === label)?.mark;
  expect(markOf("Unicode forms")).toBe("note");
  expect(markOf("letter case")).toBe("note");
});

test("doctor exits with 1 for a directory without a store, since the disk may not be mounted", async () => {
  const root = makeDirectory();
  const { status, output } = await run(["doctor", root, ...anywhere]);
  expect(status).toBe(1);
  expect(output).toContain(`there is no store in ${root}`);
  expect(output).not.toContain("healthy");
  const { healthy, problems } = JSON.parse(
    (await run(["doctor", root, "--json", ...anywhere])).output,
  ) as {
    healthy: boolean;
    problems: string[];
  };
  expect(healthy).toBe(false);
  expect(problems).toEqual([`there is no store in ${root}`]);
  expect(readdirSync(root)).toEqual(["_lock"]);
});

test("colours are used only on terminals and do not change the text", () => {
  const root = makeDirectory();
  const asked = ["probe", root, ...anywhere];
  const plain = spawned(asked).output;
  expect(plain).toBe(stripVTControlCharacters(plain));
  const coloured = spawned(asked, { FORCE_COLOR: "1" }).output;
  expect(coloured).not.toBe(plain);
  expect(stripVTControlCharacters(coloured)).toBe(plain);
  expect(spawned(asked, { NO_COLOR: "1" }).output).toBe(plain);
});

test("the output is aligned in columns", async () => {
  const { output } = await run(["probe", makeDirectory(), ...anywhere]);
  const lines = output
    .split("\n")
    .filter((line) => /^(host|directory|durability| {10,})/.test(line));
  const columns = lines.map((line) => /^.{12}\S.*? {2,}(?=\S)(?:[✓!✗] )?/.exec(line)?.[0].length);
  expect(lines.length).toBeGreaterThan(10);
  expect(new Set(lines.map((line) => line.slice(10, 12)))).toEqual(new Set(["  "]));
  expect(columns).not.toContain(undefined);
});

test.each([
  [[], "no command given"],
  [["cure", "/tmp"], 'unknown command "cure"'],
  [["probe"], "no directory given"],
  [["probe", "a", "b"], "more than one directory"],
  [["verify", "/tmp"], "verify requires --profile FILE"],
  [["probe", "/tmp", "--durability", "forever"], 'not "forever"'],
  [["probe", "/tmp", "--loud"], "--loud"],
  [["probe", "/tmp", "--profile", "p"], "probe has no option --profile"],
  [["verify", "/tmp", "--profile", "p", ...anywhere], "verify has no option --durability"],
  [["verify", "/tmp", "--profile", "p", "--force"], "verify has no option --force"],
  [["doctor", "/tmp", "--force"], "doctor has no option --force"],
  [["doctor", "/tmp", "--profile", ""], "doctor requires --profile FILE"],
  [
    ["doctor", "/tmp", "--profile", "p", ...anywhere],
    "--durability cannot be combined with --profile",
  ],
])("the command line %j is refused with exit status 2", async (args, reason) => {
  const { status, output, complaint } = await run(args);
  expect({ status, output }).toEqual({ status: 2, output: "" });
  expect(complaint).toContain(reason);
  expect(complaint).toContain("engenho-fs --help");
  expect(complaint.trimEnd().split("\n")).toHaveLength(1);
});

test("a path that cannot be checked exits with 2 and creates nothing", () => {
  const directory = makeDirectory();
  const missing = join(directory, "missing");
  expect(spawned(["probe", missing])).toEqual({
    status: 2,
    output: "",
    complaint: `engenho-fs: the directory ${missing} does not exist\n`,
  });
  writeFileSync(join(directory, "file"), "");
  expect(spawned(["doctor", join(directory, "file")]).status).toBe(2);
  mkdirSync(join(directory, "store"));
  const nowhere = join(directory, "no/profile.json");
  expect(spawned(["bless", join(directory, "store"), "--profile", nowhere]).status).toBe(2);
  expect(readdirSync(directory).sort()).toEqual(["file", "store"]);
});

test("--help lists every command and the exit statuses", async () => {
  const { status, output } = await run(["--help"]);
  expect(status).toBe(0);
  for (const word of ["doctor", "probe", "verify", "bless", "Exit status:", "0  success"]) {
    expect(output).toContain(word);
  }
});
