/** A minimal driver with a change stream works. */

import { createBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { body, ref } from "../support.ts";
import { append, driver, log } from "./log-driver.ts";

test("a minimal log driver shows other handles' writes and closes cleanly", async () => {
  const backend = await createBackend(driver, { name: "log" });
  await backend.apply("native", body("a"));
  const entry = { ref: ref("b"), envelope: body("b"), revision: "theirs" as never };
  append({ type: "put", entry });
  append({ type: "remove", ref: ref("a") });
  const { items } = await backend.list("Job", undefined, "native");
  expect(items.map(({ revision }) => revision)).toEqual(["theirs"]);
  await backend.close();
  await using again = await createBackend(driver, { name: "log" });
  expect((await again.get(ref("b"), "native")).revision).toBe("theirs");
  expect(log).toHaveLength(3);
});
