/** An error reply reaches a write, however many reads come before it. */

import { expect, test } from "vitest";
import { StatusError } from "../../mutants/subjects/remote/http.ts";
import { listingOwnUpload, remoteObjects } from "../../mutants/subjects/remote/layers.ts";
import { requirements, runSuite } from "../../src/index.ts";

test("a misread 503 is found although reads have shifted the upload's number", async () => {
  const subject = remoteObjects(
    (inner) => {
      let reads = 1;
      return listingOwnUpload(inner, async (key, bytes, signal) => {
        // After the first 503, the upload comes later than any request that the sweep counted.
        for (let done = 0; done < reads; done++) {
          await inner.get(key, signal).catch((error: unknown) => {
            if (error instanceof StatusError) reads = 12;
          });
        }
        return inner.create(key, bytes, signal).catch((error: unknown) => {
          if (error instanceof StatusError) return true;
          throw error;
        });
      });
    },
    { usesHttp: true },
  )(() => {});
  const suite = requirements.filter(({ id }) => id === "CONC-014");
  const options = { seed: 1, quick: true, repeatFailures: false };
  const { subjects } = await runSuite([subject], suite, options);
  expect(subjects[0]?.requirements).toMatchObject([
    { status: "failed", message: expect.stringContaining("with 503, without forwarding it") },
  ]);
});
