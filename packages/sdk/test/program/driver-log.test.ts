/** `ENGENHO_DRIVER_LOG=1` shows a program's stderr without the secrets of its environment. */

import { expect, test, vi } from "vitest";
import { ProcessGroup } from "../../src/program/process-group.ts";

test("a secret is masked, even if it arrives in pieces", async () => {
  using write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const script = `process.stderr.write("login with xq7Z");
    setTimeout(() => process.stderr.write("k-word failed"), 50);`;
  const environment = { ENGENHO_DRIVER_LOG: "1", MYDB_PASSWORD: "xq7Zk-word" };
  const group = new ProcessGroup([process.execPath, "-e", script], { environment });
  group.child.stdout.resume();
  await group.ended;
  expect(write.mock.calls).toEqual([["login with *** failed\n"]]);
});
