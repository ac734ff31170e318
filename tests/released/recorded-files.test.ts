/** The current code opens the stores in files of each standard recording. */

import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { decodeSnapshotFile, snapshotWithFacts } from "@engenho/sdk/internal";
import { describe, expect, test } from "vitest";
import { standardRecordings } from "../../tools/release/recordings.ts";
import { directoryWith, expectWholeAndWritable, readData } from "./recorded-data.ts";

const recordings = standardRecordings(join(import.meta.dirname, "../.."));

describe.for(recordings)("the release $name", ({ directory }) => {
  const stores = readData(directory, "files");

  function opener(name: string, address: string = stores[name].address) {
    const { files, program } = stores[name];
    const root = directoryWith(files);
    const backends = [`my-backend=${directory}/programs/${program}/plugin.ts`];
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
