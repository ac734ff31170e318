/** A directory store is read where it lies: without the right to write, and in a git clone. */

import { execFileSync, spawnSync } from "node:child_process";
import { chmod, mkdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { binFlags } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { openStore } from "../src/index.ts";
import {
  bin,
  configMap,
  directoryWith,
  engenho,
  fileWith,
  filled,
  type Result,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

/** Root may write everywhere, so the command then runs as `nobody`. */
const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

function asReader(...args: readonly string[]): Result {
  const command = [...binFlags, bin, ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    ...user,
    cwd: "/",
    encoding: "latin1",
  });
  return { status: status ?? -1, stdout, stderr };
}

function makeReadOnly(directory: string): void {
  execFileSync("chmod", ["-R", "a+rX,a-w", directory]);
  onTestFinished(() => void execFileSync("chmod", ["-R", "u+w", directory]));
}

function giveToReader(directory: string): void {
  if (user.uid !== undefined) execFileSync("chown", ["-R", String(user.uid), directory]);
}

test("no command advises deleting a file that may not be read", async () => {
  const store = { routes: [{ kinds: "ConfigMap", store: "./a" }], otherwise: "./b" };
  const faces = [{ name: "shop", protocol: "kubernetes", store }];
  const mix = await filled(await fileWith("mix.yaml", JSON.stringify({ faces })), configMap("one"));
  giveToReader(dirname(mix));
  const file = join(dirname(mix), "a/ConfigMap/default/one.envelope");
  await chmod(file, 0);
  for (const { stdout, stderr } of [
    asReader("doctor", mix),
    asReader("get", "cm", "one", "-s", mix),
  ]) {
    expect(stdout + stderr).toMatch(/one\.envelope.*correct its owner or mode/);
    expect(stdout + stderr).not.toMatch(/one\.envelope.*delete/);
  }
  await chmod(file, 0o600);
  expect(asReader("doctor", mix).status).toBe(0);
});

test("doctor reports a writable directory that no writer can open, and a dry run warns", async () => {
  const store = await storeWith(configMap("one"));
  const snapshot = join(await temporaryDirectory(), "snapshot");
  await engenho("snapshot", store, snapshot);
  for (const directory of [store, dirname(snapshot)]) giveToReader(directory);
  await chmod(join(store, "_lock"), 0o400);
  expect(asReader("doctor", store)).toMatchObject({
    status: 3,
    stdout: expect.stringMatching(/^problem .*correct the owner or mode/m),
  });
  makeReadOnly(store);
  expect(asReader("restore", store, snapshot, "--replace", "--dry-run")).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(/^warning: .*it can only be read/m),
  });
});

test("a read-only directory is read, unless it is open for writing", async () => {
  const store = await storeWith(configMap("one"));
  const writer = await openStore(store);
  makeReadOnly(store);
  expect(asReader("snapshot", store, "-").stderr).toContain(`is open in process ${process.pid}`);
  await writer.close();
  const { status, stdout } = asReader("snapshot", store, "-");
  expect(status).toBe(0);
  expect(stdout).toContain('"colour": "blue"');
  expect(asReader("delete", "cm", "one", "-s", store).stderr).toContain("cannot open the lock");
});

test("a directory that may not be entered is not called missing", async () => {
  const store = await storeWith(configMap("one"));
  execFileSync("chmod", ["0", store]);
  onTestFinished(() => void execFileSync("chmod", ["700", store]));
  expect(asReader("snapshot", store, "-").stderr).toContain("permission denied");
});

test("a directory behind a loop of links is not called missing", async () => {
  const store = join(await temporaryDirectory(), "loop");
  await symlink(store, store);
  expect((await engenho("snapshot", store, `${store}.snapshot`)).stderr).toContain("(ELOOP)");
});

test.each([
  ["is skipped once it has been emptied", true, 0, /was not checked: .*permission denied/],
  ["is refused while it may hold resources", false, 1, /permission denied/],
])("a retired directory that may not be entered %s", async (_, isEmptied, status, message) => {
  const mixOf = (store: object): string =>
    JSON.stringify({ faces: [{ name: "shop", protocol: "kubernetes", store }] });
  const routes = [{ kinds: "ConfigMap", store: "./a" }];
  const file = await fileWith("mix.yaml", mixOf({ routes, otherwise: "./b" }));
  await filled(file, configMap("one"));
  await writeFile(file, mixOf({ otherwise: "./b", retired: ["./a"] }));
  if (isEmptied)
    await engenho("apply", "-f", await fileWith("one.yaml", configMap("one")), "-s", file);
  makeReadOnly(dirname(file));
  const retired = join(dirname(file), "a");
  execFileSync("chmod", ["0", retired]);
  onTestFinished(() => void execFileSync("chmod", ["700", retired]));
  expect(asReader("get", "cm", "-o", "name", "-s", file)).toEqual({
    status,
    stdout: isEmptied ? "configmap/one\n" : "",
    stderr: expect.stringMatching(message),
  });
});

test("a read-only mix is read, also without its lock files", async () => {
  const store = { routes: [{ kinds: "ConfigMap", store: "./a" }], otherwise: "./b" };
  const faces = [{ name: "shop", protocol: "kubernetes", store }];
  const file = await filled(
    await fileWith("mix.yaml", JSON.stringify({ faces })),
    configMap("one"),
  );
  await rm(join(dirname(file), "a/_lock"));
  makeReadOnly(dirname(file));
  expect(asReader("get", "cm", "-o", "name", "-s", file)).toEqual({
    status: 0,
    stdout: "configmap/one\n",
    stderr: "",
  });
  const { status, stdout } = asReader("doctor", file);
  expect(status).toBe(0);
  expect(stdout).toContain("its filesystem was not checked");
});

test("a read-only directory shows the writes in its journal", async () => {
  const [live, backup] = [await temporaryDirectory(), await temporaryDirectory()];
  await using writer = await openStore(`dir:${live}?journal=true`);
  await writer.apply("yaml", Buffer.from(configMap("late")));
  execFileSync("cp", ["-R", join(live, "_journal"), join(live, "_meta.json"), backup]);
  makeReadOnly(backup);
  expect(asReader("get", "cm", "-o", "name", "-s", backup).stdout).toBe("configmap/late\n");
});

test("a read-only directory that is half restored is refused, and the advised copy opens", async () => {
  const backup = await filled(await temporaryDirectory(), configMap("late"));
  await mkdir(join(backup, "_restore"));
  await writeFile(join(backup, "_restore/intent.json"), '{"version":1,"put":[],"remove":[]}');
  makeReadOnly(backup);
  const advice = /cp -Rp .*/.exec(asReader("get", "cm", "-s", backup).stderr)?.[0] ?? "false";
  const cwd = await temporaryDirectory();
  execFileSync("sh", ["-c", advice], { cwd });
  expect((await engenho("get", "cm", "-s", join(cwd, "NEW"))).stdout).toContain("late");
});

test.each(["core.autocrlf=true", "core.autocrlf=input", "core.eol=crlf"])(
  "a store survives a commit and a clone with %s, and a read leaves the clone clean",
  async (setting) => {
    const origin = await directoryWith({ ".gitattributes": "* text\n" });
    const clone = await temporaryDirectory();
    const settings = [setting, "user.name=test", "user.email=test@example.com"].flatMap((one) => [
      "-c",
      one,
    ]);
    const git = (cwd: string, ...args: readonly string[]): string =>
      execFileSync("git", [...settings, ...args], { cwd, encoding: "utf8", stdio: "pipe" });
    {
      await using store = await openStore(join(origin, "data"));
      await store.apply("yaml", Buffer.from(configMap("unix")));
      await store.apply("yaml", Buffer.from(configMap("windows").replaceAll("\n", "\r\n")));
    }
    git(origin, "init");
    git(origin, "add", ".");
    git(origin, "commit", "-m", "Back up");
    git(clone, "clone", origin, ".");
    const compared = await engenho("diff", join(origin, "data"), join(clone, "data"), "--exact");
    expect(compared).toMatchObject({ status: 0, stderr: "no differences in 2 resources" });
    expect(git(clone, "status", "--porcelain")).toBe("");
  },
);

test("a new root keeps the user's .gitattributes", async () => {
  const root = await temporaryDirectory();
  await writeFile(join(root, ".gitattributes"), "*.png binary\n");
  await filled(root, configMap("one"));
  expect(await readFile(join(root, ".gitattributes"), "utf8")).toBe("*.png binary\n");
});
