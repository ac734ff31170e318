/** No value of a repeated option is dropped silently. */

import { expect, test } from "vitest";
import { configMap, engenho, storeWith } from "./support.ts";

test.each([
  ["--store", ["get", "cm", "-s", "memory:", "--store=./other"]],
  ["--namespace", ["delete", "cm", "a", "-s", "memory:", "-n", "one", "-ntwo"]],
  ["--port", ["serve", "memory:", "-p", "0", "--port", "1"]],
])("a second value of %s is refused", async (option, args) => {
  const stderr = expect.stringContaining(`${option} is given twice`);
  expect(await engenho(...args)).toMatchObject({ status: 2, stderr });
});

test("selectors are joined, and an equal value may be repeated", async () => {
  const store = await storeWith(
    configMap("both, labels: { a: x, b: x }") + configMap("last, labels: { b: x }"),
  );
  const args = ["get", "cm", "-l", "a=x", "-l", "b=x", "-o", "name", "-o", "name", "-s", store];
  expect(await engenho(...args)).toMatchObject({ status: 0, stdout: "configmap/both" });
});
