/** Translation between formats, and format detection for unlabelled payloads. */

import { describe, expect, test } from "vitest";
import {
  createAdapterRegistry,
  detectFormat,
  type FormatAdapter,
  nativeAdapter,
  transcode,
} from "../../src/adapters/index.ts";
import { encodeEnvelope } from "../../src/codec/index.ts";
import { decode, encode } from "./arbitrary-values.ts";
import { failure } from "./failure.ts";

const hcl: FormatAdapter = {
  name: "hcl",
  format: "hcl",
  reference: () => ({ kind: "Job", name: "a" }),
};
const broken: FormatAdapter = {
  ...hcl,
  format: "broken",
  parse: () => {
    throw new RangeError("the value is hunter2");
  },
};
const registry = createAdapterRegistry([hcl, broken]);

describe("transcode", () => {
  test("returns a copy of any body if the formats are the same", () => {
    const body = encode("not: [a manifest");
    const copy = transcode(body, "yaml", "yaml", registry);
    expect(copy).toEqual(body);
    copy[0] = 0;
    expect(body[0]).not.toBe(0);
  });

  test("keeps every digit", () => {
    const json = encode('{"b":9007199254740993,"a":"yes","t":"x\\ny\\n"}');
    expect(decode(transcode(json, "json", "yaml", registry))).toBe(
      'b: 9007199254740993\na: "yes"\nt: |\n  x\n  y\n',
    );
  });

  test.each(["\tgo build\nall: x\n", " a\nb\n", "\na\n"])(
    "writes an indentation indicator for %j, which Kubernetes cannot detect",
    (text) => {
      const json = encode(JSON.stringify({ text }));
      const yaml = decode(transcode(json, "json", "yaml", registry));
      expect(yaml).toBe(`text: |2\n${text.replaceAll(/^(?=.)/gm, "  ")}`);
    },
  );

  test.each([
    ["hcl", "yaml", "hcl cannot be translated: read it as hcl or native"],
    ["yaml", "hcl", "other formats cannot be translated to hcl: read it as yaml or native"],
    ["json", "native", "other formats cannot be translated to native: read it as json"],
    ["native", "json", "native cannot be translated: read it as native"],
    ["toml", "yaml", 'unknown format "toml"'],
    ["yaml", "toml", 'unknown format "toml"'],
  ])("refuses %s to %s", (from, to, reason) => {
    const error = failure(() => transcode(encode("{}"), from, to, registry));
    expect(error.code).toBe("unsupported_format");
    expect(error.reason).toContain(reason);
  });

  test("reports why a body is not valid in its declared format", () => {
    const error = failure(() => transcode(encode("{a: 1}"), "json", "yaml", registry));
    expect(error.code).toBe("unsupported_format");
    expect(error.reason).toBe(
      "the body cannot be read as json: line 1, column 2: expected a name in double quotes",
    );
    expect(error.cause).toMatchObject({ code: "invalid_manifest" });
  });

  test("keeps an unquoted stored name as a string", () => {
    const body = encode("kind: Y\nmetadata: {name: no, namespace: 1_000}\nspec: no\n");
    const ref = { kind: "Y.example.com", name: "no", namespace: "1_000" };
    expect(JSON.parse(decode(transcode(body, "yaml", "json", registry, ref)))).toEqual({
      kind: "Y",
      metadata: { name: "no", namespace: "1_000" },
      spec: false,
    });
  });

  test("reports a value that the target format cannot represent", () => {
    const error = failure(() => transcode(encode("a: .inf"), "yaml", "json", registry));
    expect(error.code).toBe("unsupported_format");
    expect(error.reason).toContain("line 1, column 4: cannot be translated");
  });

  test("keeps an adapter's own error, which may quote the body, out of the message", () => {
    const error = failure(() => transcode(encode("x"), "broken", "yaml", registry));
    expect(error.code).toBe("unsupported_format");
    expect(error.message).not.toContain("hunter2");
    expect(error.cause).toBeInstanceOf(RangeError);
  });
});

describe("detectFormat", () => {
  const ref = { kind: "Pod", name: "a", namespace: "b" };
  const yaml = "apiVersion: v1\nkind: Pod\nmetadata: {name: a, namespace: b}\n";
  const json = '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","namespace":"b"}}';

  test.each([
    ["json", json],
    ["yaml", yaml],
    ["yaml", `# a comment\n${json}`],
    [undefined, json.replace('"a"', '"other"')],
    [undefined, yaml.replace(", namespace: b", "")],
    [undefined, yaml.replace("v1", "example.com/v1")],
    [undefined, "kind: Pod"],
    [undefined, "[]"],
    [undefined, ""],
  ])("finds %s", (format, payload) => {
    expect(detectFormat(encode(payload), ref, registry)).toBe(format);
  });

  test.each([
    ["a directive of YAML 1.2", `%YAML 1.2\n---\n${yaml}`],
    ["keys that Kubernetes considers equal", `${yaml}data: {on: a, yes: b}\n`],
    ["<< without a mapping", `${yaml}data: {<<: a}\n`],
    ["a tab on a blank line", `${yaml}data:\n  a: b\n  \t\n  c: d\n`],
    ["a tab after a dash", `${yaml}data:\n  -\ta\n`],
    ["a line separator", `${yaml}data: a\u2028b\n`],
    ["escapes of JSON", `${yaml}data: "\\/\\ud83d\\ude00\\\\"\n`],
    ["a dot in an anchor's name", `${yaml}data: [&a.b.c d, *a.b.c ]\n`],
    ["binary data that is not UTF-8", `${yaml}data: !!binary /w==\n`],
  ])("finds stored YAML with %s", (_, payload) => {
    expect(detectFormat(encode(payload), ref, registry)).toBe("yaml");
  });

  test.each(["no", "0400", "1_000"])(
    "finds stored YAML that is named %s without quotes",
    (name) => {
      const payload = encode(yaml.replace("name: a", `name: ${name}`));
      expect(detectFormat(payload, { ...ref, name }, registry)).toBe("yaml");
    },
  );

  test("treats binary data and nested envelopes as opaque", () => {
    expect(detectFormat(Uint8Array.of(0xff, 0xfe), ref, registry)).toBeUndefined();
    const envelope = encodeEnvelope({ ref, payload: encode(json) });
    expect(detectFormat(envelope, ref, registry)).toBeUndefined();
  });
});

describe("nativeAdapter", () => {
  test("reads the envelope's reference and ignores its payload", () => {
    const ref = { kind: "Pod", name: "../a", namespace: "../b" };
    for (const expected of [ref, { kind: "Node", name: "n" }]) {
      const body = encodeEnvelope({ ref: expected, payload: Uint8Array.of(0xff) });
      expect(nativeAdapter.reference(body)).toEqual(expected);
    }
  });

  test("reports a corrupt envelope as an invalid manifest", () => {
    const body = encodeEnvelope({ ref: { kind: "Pod", name: "a" }, payload: new Uint8Array(8) });
    for (let length = 0; length < body.length; length++) {
      const error = failure(() => nativeAdapter.reference(body.subarray(0, length)));
      expect(error.code).toBe("invalid_manifest");
      expect(error.cause).toMatchObject({ code: "corrupt" });
    }
  });
});
