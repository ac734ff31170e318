/** A restore that ends by naming resources which are being deleted leaves a mix that opens. */

import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../support.ts";
import { run, shownBy, workspace } from "./processes.ts";
import { type Volume, volumes } from "./volumes.ts";

const before = { "ConfigMap default/a": 1, "Secret default/b": 1, "Secret default/c": 1 };

async function filledMix() {
  const { file, snapshot } = await workspace();
  const path = file({ routes: [{ kinds: ["Secret"], store: "vol:one" }], otherwise: "vol:two" });
  expect(await run(["restore", path, snapshot(before)])).toMatchObject({ status: 0 });
  return { path, snapshot };
}

function expire(address: string, name: string): void {
  (volumes.get(address) as Volume).expiring = name;
}

test("every part is restored, and the resources of each are named", async () => {
  const { path, snapshot } = await filledMix();
  expire("vol:one", "b");
  expire("vol:two", "a");
  const after = { ...before, "ConfigMap default/new": 2, "Secret default/c": 2 };
  const { status, output } = await run(["restore", path, snapshot(after), "--replace"]);
  expect(status).toBe(1);
  expect(output).toContain("Secret default/b: it is being deleted");
  expect(output).toContain("ConfigMap default/a: it is being deleted");
  expect(output).not.toContain("partly restored");
  expect(await shownBy(path)).toEqual(after);
});

test("a part that has lost its record gets it back from its own snapshot", async () => {
  const { path } = await filledMix();
  const backup = join(await temporaryDirectory(), "backup");
  expect(await run(["snapshot", "vol:one", backup])).toMatchObject({ status: 0 });
  const { entries } = volumes.get("vol:one") as Volume;
  for (const [key, { ref }] of entries) if (ref.name !== "b") entries.delete(key);
  expire("vol:one", "b");
  expect(await run(["restore", "vol:one", backup, "--replace"])).toEqual({
    status: 1,
    output: expect.stringContaining("Secret default/b: it is being deleted"),
  });
  expect(await shownBy(path)).toEqual(before);
});
