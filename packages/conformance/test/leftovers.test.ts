/** Which scratch stores a run leaves, and which a later run removes. */

import { type ChildProcess, execFile } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BackendError, createInMemoryBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { prepareSubject } from "../src/run/prepare/prepare-subject.ts";
import { resolveSettings } from "../src/stores/check-settings.ts";
import { OpenStores } from "../src/stores/open-stores.ts";
import { removeLeftovers } from "../src/stores/store-notes.ts";
import { fakeSubject } from "./support/fake-backend.ts";
import { runCommand } from "./support/run-command.ts";
import { runVitest } from "./support/run-vitest.ts";

const subject = "test/fixtures/stores-on-server.ts";
const passing = [subject, "--filter", "CORE-072"];

function setUp() {
  const root = mkdtempSync(join(tmpdir(), "leftovers-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const server = join(root, "server");
  mkdirSync(server);
  return {
    root,
    server,
    environment: { SERVER: server, TMPDIR: root, XDG_CACHE_HOME: root },
    notes: () => globSync(join(root, "**/*.jsonl")),
  };
}

test.each(["1", "2"])(
  "--keep with %s workers leaves a store until --remove-kept",
  async (workers) => {
    const { server, environment, notes } = setUp();
    const args = [subject, "--filter", "/CORE-0(72|83)/", "--keep", "--workers", workers];
    const { stdout } = await runCommand(args, environment);
    const [, directory = "", name] =
      /kept for CORE-083: (\S+) \(store name (\S+)\)/.exec(stdout) ?? [];
    expect(stdout).toContain(`${subject} --remove-kept`);

    await runCommand(passing, environment);
    expect([readdirSync(server), existsSync(directory)]).toEqual([[name], true]);

    expect(await runCommand([subject, "--remove-kept"], environment)).toMatchObject({ status: 0 });
    expect([readdirSync(server), existsSync(directory), notes()]).toEqual([[], false, []]);
  },
);

test("a run removes the stores of a killed run, and no others", async () => {
  const { server, environment, notes } = setUp();
  const hanging = Promise.withResolvers<ChildProcess>();
  const args = [subject, "--filter", "CORE-083", "--timeout", "3600"];
  const killed = runCommand(args, { ...environment, HANGS: "yes" }, (child) => {
    onTestFinished(() => void child.kill("SIGKILL"));
    child.stderr?.once("data", () => hanging.resolve(child));
  });
  const child = await hanging.promise;
  mkdirSync(join(server, "conformance-of-another-user"));

  await runCommand(passing, environment);
  expect(readdirSync(server)).toHaveLength(2);

  child.kill("SIGKILL");
  await killed;
  const foreign = JSON.stringify({ directory: server, seed: 1, state: "open" });
  for (const file of notes()) appendFileSync(file, `\n${foreign}\nnull\n{"direc`);
  // Another subject with the same name must not use up the notes.
  const namesake = join(server, "../namesake.mjs");
  writeFileSync(namesake, 'export default { name: "server", open() {} };');
  const refused = await runCommand([namesake, ...passing], environment);
  expect(refused.status).toBe(2);
  expect((await runCommand(passing, environment)).stdout).toContain(
    "removed 1 leftover test store, unless the subject's address has changed",
  );
  expect([readdirSync(server), notes()]).toEqual([["conformance-of-another-user"], []]);
});

test("a store at a module's earlier address is not reported as removed", async () => {
  const { root, environment } = setUp();
  const args = ["test/fixtures/habits.ts", "--filter", "CORE-072"];
  const first = { ...environment, HABIT_ROOT: join(root, "first") };
  const stores = (): string[] => readdirSync(join(first.HABIT_ROOT, "stores"));
  await runCommand(args, { ...first, HABIT: "is killed after an open" });

  const { stdout } = await runCommand(args, { ...environment, HABIT_ROOT: join(root, "second") });
  expect(stdout).toContain("left behind: an earlier run used another address");
  expect(stdout).not.toContain("removed 1");
  expect(stores()).toHaveLength(1);

  expect((await runCommand(args, first)).stdout).toContain("removed 1 leftover test store\n");
  expect(stores()).toEqual([]);
});

type Start = (
  filter: string,
  environment: Record<string, string>,
  onStart?: (child: ChildProcess) => void,
) => Promise<unknown>;

const frontEnds: Readonly<Record<string, Start>> = {
  // With threads, the process that is started is the one that has the stores.
  vitest: (FILTER, environment, onStart) =>
    runVitest(["server.ts", "--pool=threads"], { ...environment, FILTER }, onStart),
  runSuite: (filter, environment, onStart) =>
    new Promise((resolve) => {
      const args = ["fixtures/run-suite.ts", "./stores-on-server.ts", filter];
      const options = { cwd: import.meta.dirname, env: { ...process.env, ...environment } };
      const child = execFile(process.execPath, args, options, resolve);
      onStart?.(child);
    }),
};

test.each(Object.entries(frontEnds))("%s removes what its killed run left", async (_, start) => {
  const { root, server, environment, notes } = setUp();
  const hanging = Promise.withResolvers<ChildProcess>();
  const killed = start("CORE-083", { ...environment, HANGS: "yes" }, (child) => {
    onTestFinished(() => void child.kill("SIGKILL"));
    child.stderr?.on("data", (text: string) => {
      if (text.includes("hanging")) hanging.resolve(child);
    });
  });
  const child = await hanging.promise;
  // A stopped process is alive, and cannot time out.
  child.kill("SIGSTOP");
  await start("CORE-072", environment);
  expect(readdirSync(server)).toHaveLength(1);

  child.kill("SIGKILL");
  await killed;
  await start("CORE-072", environment);
  const directories = globSync(join(root, "conformance-*"));
  expect([readdirSync(server), directories, notes()]).toEqual([[], [], []]);
});

test("a check that goes on after its timeout cannot discard a kept store", async () => {
  let directory = "";
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const cleanup = vi.fn<() => Promise<void>>();
  const noting = fakeSubject({
    open(context) {
      directory = context.directory;
      return createInMemoryBackend();
    },
    cleanup,
  });
  const stores = new OpenStores(noting, { ...resolveSettings({}), keep: true });
  const store = await stores.openFresh();
  stores.keep([directory]);
  await stores.close(30_000);
  await store.discard();
  expect([cleanup.mock.calls, existsSync(directory)]).toEqual([[], true]);
});

test("a store that cannot be removed is named, with the way to forget it", async () => {
  const { server, environment, notes } = setUp();
  await runCommand([subject, "--filter", "CORE-083", "--keep"], environment);
  const [name = ""] = readdirSync(server);
  // The subject's cleanup fails on a directory.
  rmSync(join(server, name));
  mkdirSync(join(server, name));
  const { status, stdout } = await runCommand([subject, "--remove-kept"], environment);
  expect(status).toBe(2);
  expect(stdout).toContain(`remove ${name} yourself and delete ${notes()[0]}`);
});

test.for([
  ["permission_denied", "up", 0],
  ["unavailable", "down", 0],
  ["unavailable", "up", 1],
] as const)(
  "a first open that is %s on a server that is %s leaves %i notes",
  async ([code, state, count]) => {
    const { root, notes } = setUp();
    const refuse = () => Promise.reject(new BackendError(code, "no"));
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    await once(server.close(), "close");
    const endpoint = state === "down" ? { host: "127.0.0.1", port } : undefined;
    const refusing = fakeSubject({ open: refuse, cleanup: refuse, endpoint });
    const settings = { ...resolveSettings({}), noteDirectories: new Map([["fake", root]]) };
    await expect(prepareSubject(refusing, settings)).rejects.toThrow("open() failed");
    await removeLeftovers(refusing, root, "open");
    expect(notes()).toHaveLength(count);
  },
);

test("a second cleanup that ends after the store's removal leaves no note", async () => {
  const { root, notes } = setUp();
  const second = Promise.withResolvers<void>();
  let closing: Promise<unknown> | undefined;
  const cleanup = vi.fn<() => Promise<void>>(() => second.promise);
  cleanup.mockImplementationOnce(async () => {
    closing = stores.close(60_000);
    await vi.waitUntil(() => cleanup.mock.calls.length === 2, 60_000);
  });
  const settings = { ...resolveSettings({}), noteDirectories: new Map([["fake", root]]) };
  const stores: OpenStores = new OpenStores(fakeSubject({ cleanup }), settings);
  await (await stores.openFresh()).discard();
  second.resolve();
  await closing;
  await stores.remove();
  await removeLeftovers(fakeSubject(), root, "open");
  expect(notes()).toEqual([]);
});
