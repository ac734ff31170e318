/** Node's permission model, which disables fsync and futimes in some Node versions. */

import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { makeDirectory, open } from "./support.ts";

/** Prints whether this Node allows fsync, and the result of opening a root and writing to it. */
const script = `
  import { fsyncSync, openSync } from "node:fs";
  import { createFsBackend } from "./src/index.ts";
  import { podManifest } from "./test/manifest.ts";
  const root = process.argv[1];
  const codeOf = ({ code, message, outcome, retryable }) => ({ code, message, outcome, retryable });
  let fsync = "works";
  try {
    fsyncSync(openSync("/", "r"));
  } catch (error) {
    fsync = error.code;
  }
  const write = async () => {
    const store = await createFsBackend({ root });
    await store.apply("yaml", podManifest("nginx"));
    await store.close();
    return "written";
  };
  console.log(JSON.stringify({ fsync, opened: await write().catch(codeOf) }));
`;

const allowed = ["--allow-fs-read=*", "--allow-fs-write=*", "--allow-worker", "--allow-addons"];

const refusal = {
  code: "unsupported",
  message: expect.stringContaining("run without --permission") as unknown,
  outcome: "none",
  retryable: false,
};

test.each(["new", "empty", "with a store"])(
  "a root (%s) opens if Node allows fsync, and is refused with the reason otherwise",
  async (kind) => {
    const directory = makeDirectory();
    const root = kind === "new" ? join(directory, "root") : directory;
    if (kind === "with a store") await (await open(root)).close();
    const flags = ["--permission", ...allowed, "--no-warnings", "--conditions=@engenho/source"];
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [...flags, "--input-type=module", "--eval", script, root],
      { cwd: fileURLToPath(new URL("..", import.meta.url)) },
    );
    const { fsync, opened } = JSON.parse(stdout) as { fsync: string; opened: unknown };
    expect(["works", "ERR_ACCESS_DENIED"]).toContain(fsync);
    expect(opened).toEqual(fsync === "works" ? "written" : refusal);
    // A refused open creates no store files.
    const isMade = kind === "with a store" || fsync === "works";
    expect(existsSync(join(root, "_meta.json"))).toBe(isMade);
  },
);
