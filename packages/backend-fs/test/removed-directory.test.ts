/**
 * Node cannot start worker threads in a process whose working directory was removed, for example by
 * a deployment.
 */

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { makeDirectory } from "./support.ts";

const script = `
  import { mkdirSync, rmdirSync } from "node:fs";
  import { createFsBackend } from "./src/index.ts";
  import { podManifest } from "./test/manifest.ts";
  const [, root, workingDirectory] = process.argv;
  const write = async () => {
    const store = await createFsBackend({ root });
    await store.apply("yaml", podManifest("nginx"));
    await store.close();
    return "written";
  };
  mkdirSync(workingDirectory);
  process.chdir(workingDirectory);
  rmdirSync(workingDirectory);
  const there = await write().catch(({ code, message, outcome }) => ({ code, message, outcome }));
  process.chdir("/");
  console.log(JSON.stringify([there, await write()]));
`;

test("opening fails with a message that names the directory, and works after changing directory", async () => {
  const root = makeDirectory();
  const flags = ["--no-warnings", "--conditions=@engenho/source", "--input-type=module"];
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [...flags, "--eval", script, root, `${root}/gone`],
    { cwd: fileURLToPath(new URL("..", import.meta.url)) },
  );
  const refusal = {
    code: "unavailable",
    message: expect.stringContaining("working directory was likely removed") as unknown,
    outcome: "none",
  };
  expect(JSON.parse(stdout)).toEqual([refusal, "written"]);
});
