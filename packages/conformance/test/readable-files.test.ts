/** The suite warns if other users can read a new store, and what this project ships is private. */

import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { BackendError, type BackendPlugin } from "@engenho/sdk";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { pluginSubject, requirements, storeName, type Subject } from "../src/index.ts";
import { openMyBackend } from "../templates/log/src/open.ts";
import { plugin as logPlugin } from "../templates/log/src/plugin.ts";
import { runAll } from "./support/fake-backend.ts";

/** Creates the files of a new store at this path. */
type Create = (path: string) => void;

const file =
  (mode: number, text = "data"): Create =>
  (path) =>
    writeFileSync(path, text, { mode });
const inDirectory =
  (mode: number, create: Create): Create =>
  (path) => {
    mkdirSync(path, { mode });
    create(join(path, "inner"));
  };

const cases: readonly (readonly [string, Create, isWarned: boolean])[] = [
  ["a public file", file(0o644), true],
  [
    "a public file in public directories",
    inDirectory(0o755, inDirectory(0o711, file(0o644))),
    true,
  ],
  ["a private file", file(0o600), false],
  ["a file for its group", file(0o640), false],
  ["an empty public file", file(0o644, ""), false],
  [
    "a public file below a private directory",
    inDirectory(0o700, inDirectory(0o755, file(0o644))),
    false,
  ],
];

function openWith(create: Create) {
  const stores = remoteSubject({ isExclusive: true, defaultNamespace: "default" });
  return async (path: string) => {
    if (!existsSync(path)) create(path);
    return await stores.open({ directory: storeName({ directory: path }), seed: 1, step() {} });
  };
}

function pluginWith(createFiles: Create): BackendPlugin {
  const open = openWith(createFiles);
  const pathOf = (address: string): string => address.slice("file:".length);
  return {
    version: 1,
    parse: (address, { base }) => ({
      key: resolve(base, pathOf(address)),
      async open({ create }) {
        if (!create && !existsSync(pathOf(address))) throw new BackendError("not_found", "no file");
        return await open(pathOf(address));
      },
    }),
    testing: {
      scratch: (address, name) => `${address}.${name}`,
      destroy: async (address) => rmSync(pathOf(address), { recursive: true, force: true }),
    },
  };
}

async function warnedIds(subject: Subject): Promise<string[]> {
  const options = { ids: ["CORE-029", "CORE-100"], quick: true };
  const results = (await runAll(requirements, subject, options)).requirements;
  expect(results.filter(({ status }) => status === "failed")).toEqual([]);
  const warned = results.filter(({ warnings }) => warnings !== undefined);
  for (const { warnings } of warned)
    expect(warnings).toEqual([expect.stringMatching(/^other users can read .* \(mode 0644\)/)]);
  return warned.map(({ id }) => id);
}

describe.skipIf(process.platform === "win32")("with the usual umask", () => {
  beforeEach(() => {
    const before = process.umask(0o022);
    return () => void process.umask(before);
  });

  test.each(cases)("the warning for a plugin with %s", async (_, create, isWarned) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "readable-"));
    const subject = await pluginSubject(pluginWith(create), `file:${folder.path}/store`);
    expect(await warnedIds(subject)).toEqual(isWarned ? ["CORE-029"] : []);
  });

  test.each(cases)("the warning for a subject with %s", async (_, create, isWarned) => {
    const openAt = openWith(create);
    const open: Subject["open"] = ({ directory }) => openAt(join(directory, "store"));
    const subject = { name: "files", open, reopen: open };
    expect(await warnedIds(subject)).toEqual(isWarned ? ["CORE-100"] : []);
  });

  test("a subject that makes its own directory private gets no warning", async () => {
    const openAt = openWith((path) => {
      chmodSync(dirname(path), 0o700);
      file(0o644)(path);
    });
    const open: Subject["open"] = ({ directory }) => openAt(join(directory, "store"));
    expect(await warnedIds({ name: "files", open, reopen: open })).toEqual([]);
  });

  test("on Windows, whose modes mean nothing, there is no warning", async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "readable-"));
    const subject = await pluginSubject(pluginWith(file(0o644)), `file:${folder.path}/store`);
    const { platform } = process;
    Object.defineProperty(process, "platform", { value: "win32" });
    onTestFinished(() => void Object.defineProperty(process, "platform", { value: platform }));
    expect(await warnedIds(subject)).toEqual([]);
  });

  test("the log template gets no warning", async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "readable-"));
    const subject = await pluginSubject(logPlugin, `my-backend:${folder.path}/store`);
    expect(await warnedIds(subject)).toEqual([]);
  });

  test("the log template makes a new file private, and keeps the mode of an old one", async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "readable-"));
    const location = join(folder.path, "store");
    await (await openMyBackend({ location })).close();
    expect(statSync(location).mode & 0o777).toBe(0o600);
    chmodSync(location, 0o664);
    await (await openMyBackend({ location })).close();
    expect(statSync(location).mode & 0o777).toBe(0o664);
  });
});
