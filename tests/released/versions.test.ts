/** The recorder refuses a version for which it finds a recording. */

import { join } from "node:path";
import { expect, test } from "vitest";
import { recordingOfVersion } from "../../tools/release/recordings.ts";

const repository = join(import.meta.dirname, "../..");

test("only a recorded version has a recording", () => {
  expect(recordingOfVersion(repository, "0.1.0")?.name).toBe("007-d9d656e7");
  expect(recordingOfVersion(repository, "0.0.9")).toBeUndefined();
});
