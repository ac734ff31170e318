/** The adapter registry is immutable, and the last adapter for a format wins. */

import { describe, expect, test } from "vitest";
import {
  createAdapterRegistry,
  type FormatAdapter,
  k8sJson,
  k8sYaml,
  nativeAdapter,
  nomadHcl,
} from "../../src/adapters/index.ts";
import { failure } from "./failure.ts";

const toml: FormatAdapter = {
  name: "toml",
  format: "toml",
  reference: () => ({ kind: "A", name: "b" }),
};
const otherYaml: FormatAdapter = { ...toml, name: "other-yaml", format: "yaml" };

describe("createAdapterRegistry", () => {
  test("has YAML, JSON, HCL and native, in that order", () => {
    const registry = createAdapterRegistry();
    expect(registry.formats).toEqual(["yaml", "json", "hcl", "native"]);
    expect([...registry]).toEqual([k8sYaml, k8sJson, nomadHcl, nativeAdapter]);
    expect(registry.select("json")).toBe(k8sJson);
  });

  test("replaces an adapter of the same format and keeps its position", () => {
    const registry = createAdapterRegistry([toml, otherYaml]);
    expect(registry.formats).toEqual(["yaml", "json", "hcl", "native", "toml"]);
    expect(registry.select("yaml")).toBe(otherYaml);
  });

  test("register returns a new registry", () => {
    const before = createAdapterRegistry();
    const after = before.register(toml);
    expect(before.find("toml")).toBeUndefined();
    expect(after.find("toml")).toBe(toml);
    expect(after.select("yaml")).toBe(k8sYaml);
  });

  test.each(["toml", "__proto__", "constructor", ""])(
    "lists the known formats when %j is requested",
    (format) => {
      const error = failure(() => createAdapterRegistry().select(format));
      expect(error.code).toBe("unsupported_format");
      expect(error.reason).toBe(
        `unknown format ${JSON.stringify(format)}: use one of yaml, json, hcl, native`,
      );
    },
  );

  test.each([
    ["adapter.format", { ...toml, format: "" }],
    ["adapter.name", { ...toml, name: undefined }],
    ["adapter.reference", { ...toml, reference: undefined }],
    ["adapter.parse", { ...toml, parse: null }],
    ["adapter.print", { ...toml, print: "yes" }],
  ])("rejects an adapter with an invalid %s", (field, adapter) => {
    expect(() => createAdapterRegistry([adapter as unknown as FormatAdapter])).toThrow(TypeError);
    expect(() => createAdapterRegistry([adapter as unknown as FormatAdapter])).toThrow(field);
  });
});
