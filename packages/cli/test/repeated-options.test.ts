/** No value of a repeated option is dropped silently. */

import { expect, test } from "vitest";
import { configMap, engenho, storeWith } from "./support.ts";

test("the last value of an option counts, with a warning", async () => {
  const store = await storeWith(configMap("one"));
  expect(
    await engenho("get", "cm", "-s", "memory:", "-oyaml", `--store=${store}`, "-o", "name"),
  ).toEqual({
    status: 0,
    stdout: "configmap/one",
    stderr: ["store", "output"]
      .map((name) => `warning: --${name} is repeated, and only its last value counts`)
      .join("\n"),
  });
});

test("selectors are joined, and an equal value may be repeated", async () => {
  const store = await storeWith(
    configMap("both, labels: { a: x, b: x }") + configMap("last, labels: { b: x }"),
  );
  const args = ["get", "cm", "-l", "a=x", "-l", "b=x", "-o", "name", "-o", "name", "-s", store];
  expect(await engenho(...args)).toMatchObject({ status: 0, stdout: "configmap/both", stderr: "" });
});

test.each([
  ["env=prod", "env=dev", ["dev-db", "dev-web"]],
  ["app=web, env == prod", "env=dev", ["dev-web"]],
  ["app in (web,cache),env=prod", "env=dev,!old", ["dev-web"]],
  ["env=prod", "env!=test", ["prod-web"]],
  ["env=prod", "", ["prod-web"]],
  ["app=web", "env=prod,env=dev", []],
])("-l '%s' -l '%s' selects %j", async (first, second, expected) => {
  const store = await storeWith(
    configMap("dev-db, labels: { env: dev, app: db }") +
      configMap("dev-web, labels: { env: dev, app: web }") +
      configMap("prod-web, labels: { env: prod, app: web }"),
  );
  expect(
    await engenho("get", "cm", "-l", first, "-l", second, "-oname", "-s", store),
  ).toMatchObject({
    status: 0,
    stdout: expected.map((name) => `configmap/${name}`).join("\n"),
  });
});
