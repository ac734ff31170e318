/**
 * Clients need no native addon, which some platforms lack. Node's permission model, used here,
 * blocks all addons.
 */

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const script = `
  import { createRaftBackend } from "./src/index.ts";
  const messageOf = (options) => createRaftBackend(options).catch(({ message }) => message);
  console.log(await messageOf({ endpoints: [] }));
`;

test("a client starts without native addons", async () => {
  const flags = ["--permission", "--allow-fs-read=*", "--no-warnings"];
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [...flags, "--conditions=@engenho/source", "--input-type=module", "--eval", script],
    { cwd: fileURLToPath(new URL("..", import.meta.url)) },
  );
  expect(stdout).toMatch(/^.*endpoints.*\n$/);
});
