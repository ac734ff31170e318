/** Whether a watch keeps a real process running. */

import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { temporaryDirectory } from "./support.ts";

test("a program runs while it waits for an external write, and then exits", async ({ signal }) => {
  const program = join(import.meta.dirname, "fixtures/watching-program.ts");
  const args = ["--conditions=@engenho/source", program, await temporaryDirectory()];
  const { stdout } = await promisify(execFile)(process.execPath, args, { signal });
  expect(stdout).toBe("deleted\ndeleted\n");
});
