/** The current code opens the stores in files of each standard recording. */

import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { decodeSnapshotFile, snapshotWithFacts } from "@engenho/sdk/internal";
import { describe, expect, test } from "vitest";
import { releasedPrograms, standardRecordings } from "../../tools/release/recordings.ts";
import { backendsOf } from "../../tools/release/store-plugins.ts";
import { directoryWith, expectWholeAndWritable, readData } from "./recorded-data.ts";

const repository = join(import.meta.dirname, "../..");
const templates = join(releasedPrograms(repository), "templates");

describe.for(standardRecordings(repository))("the release $name", ({ directory }) => {
  const stores = readData(directory, "files");

  function opener(name: string, address: string = stores[name].address) {
    const { files, program } = stores[name];
    const root = directoryWith(files);
    // Up to 0.3.0, that template kept its objects in files.
    const backends = backendsOf(program === "object-store" ? "object-files" : program, templates);
    return () => openStore(address.replace("ROOT", root), { backends });
  }

  test.for(Object.keys(stores))("its %s opens whole, and takes writes", async (name) => {
    const { snapshot, facts = {}, backup = snapshot } = stores[name];
    const open = opener(name);
    {
      await using store = await open();
      const read = await snapshotWithFacts(store);
      expect(read.facts).toEqual(facts);
      const file = decodeSnapshotFile(new Uint8Array(Buffer.from(backup, "base64")));
      expect(file).toMatchObject({ facts, hash: expect.not.stringMatching("differs") });
    }
    await expectWholeAndWritable(open, snapshot);
  });

  test("its shared mix refuses the file that it has replaced", async () => {
    const open = opener("shared mix", "ROOT/old.yaml");
    await expect(open()).rejects.toThrow("has replaced these routes");
  });
});
