/** The log says where a backend threw an `internal` error. Clients are not told. */

import { BackendError } from "@engenho/sdk";
import { expect, test } from "vitest";
import { memory, overriding, serve } from "./support.ts";

test.for(["none", "unknown"] as const)("a failed write with the outcome %s", async (outcome) => {
  const store = await memory();
  let isBroken = false;
  const buggy = overriding(store, {
    async apply(format, body, options) {
      if (isBroken) throw BackendError.from(new TypeError("my bug"), { outcome });
      return store.apply(format, body, options);
    },
  });
  const { client, lines } = await serve(buggy);
  isBroken = true;
  const refusal = await client.put("a", "1").catch((error: unknown) => error);
  isBroken = false;
  expect(refusal).toBeInstanceOf(Error);
  expect(String(refusal)).not.toContain("thrown-at.test.ts");
  expect(lines).toContainEqual(
    expect.stringMatching(/^error: Put .*my bug \(thrown at \S*thrown-at\.test\.ts:\d+:\d+\)$/),
  );
});
