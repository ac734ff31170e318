/** The current code opens the stores that each numbered release has written to files. */

import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { numberedRecordings } from "../../tools/release/recordings.ts";
import { directoryWith, expectWholeAndWritable, readData } from "./recorded-data.ts";

const recordings = numberedRecordings(join(import.meta.dirname, "../.."));

/** Collects the codes of process warnings, in place of printing them. */
function catchWarnings() {
  const spy = vi.spyOn(process, "emitWarning").mockReturnValue();
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return () => new Set(spy.mock.calls.map(([, options]) => options?.code));
}

describe.for(recordings)("the release $name", ({ directory }) => {
  const stores = readData(directory, "files");

  function opener(name: string, address: string = stores[name].address) {
    const { files, program } = stores[name];
    const root = directoryWith(files);
    const backends = [`my-backend=${directory}/programs/${program}/plugin.ts`];
    return () => openStore(address.replace("ROOT", root), { backends });
  }

  test.for(Object.keys(stores))("its %s opens whole, and takes writes", async (name) => {
    const warnings = catchWarnings();
    await expectWholeAndWritable(opener(name), stores[name].snapshot);
    expect(warnings().has("ENGENHO_STRAY_COMMIT")).toBe(name.includes("stray commit"));
  });

  test("its shared mix refuses the file that it has replaced", async () => {
    const open = opener("shared mix", "ROOT/old.yaml");
    await expect(open()).rejects.toThrow("has replaced these routes");
  });
});
