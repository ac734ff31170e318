/** Running out of file descriptors during an open must not mark any resource as corrupt. */

import { expect, test } from "vitest";
import { inProcessRunner } from "../src/commit/job-runners.ts";
import { disk } from "../src/disk.ts";
import { fileOperations } from "../src/file-operations.ts";
import { openFsBackend } from "../src/open-fs-backend.ts";
import { failureOf, makeDirectory, open, podManifest } from "./support.ts";

test("running out of descriptors fails the open, which can be retried", async () => {
  const root = makeDirectory();
  const backend = await open(root);
  await backend.apply("yaml", podManifest("nginx"));
  await backend.close();
  const exhausted = openFsBackend(
    { root },
    {
      ...disk,
      makeRunner: (place) =>
        inProcessRunner(place, fileOperations, async () => {
          throw Object.assign(new Error("injected"), { code: "EMFILE" });
        }),
    },
  );
  expect(await failureOf(exhausted)).toMatchObject({ code: "unavailable", retryable: true });
  expect((await open(root)).resourceCount()).toBe(1);
});
