/** The YAML reader: one document, lossless values, resource limits and useful error messages. */

import { describe, expect, test } from "vitest";
import { DecimalNumber, k8sYaml, readYaml } from "../../src/adapters/index.ts";
import { encode } from "./arbitrary-values.ts";
import { failure } from "./failure.ts";

const header = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";

describe("parsing", () => {
  test("keeps __proto__ and the order of keys", () => {
    const manifest = readYaml(encode("b: 1\n__proto__: {polluted: 1}\na: 2\n")) as Map<
      string,
      unknown
    >;
    expect([...manifest.keys()]).toEqual(["b", "__proto__", "a"]);
    expect({}).not.toHaveProperty("polluted");
  });

  test("a quoted string may continue unindented below its key, as in kubectl", () => {
    const source = "conditions:\n- message: 'no node fits,\n  3 were tried'\n  type: Ready\n";
    const condition = new Map([
      ["message", "no node fits, 3 were tried"],
      ["type", "Ready"],
    ]);
    expect(readYaml(encode(source))).toEqual(new Map([["conditions", [condition]]]));
  });

  test("resolves an alias to the most recent anchor", () => {
    const source = "a: &x 1\nb: [*x, &x {c: &y d}, *x]\n*y : e\n? &k f\n: *k\n";
    const inner = new Map([["c", "d"]]);
    expect(readYaml(encode(source))).toEqual(
      new Map<string, unknown>([
        ["a", new DecimalNumber("1")],
        ["b", [new DecimalNumber("1"), inner, inner]],
        ["d", "e"],
        ["f", "f"],
      ]),
    );
  });
});

describe("the reference uses the same typing rules as other values", () => {
  test.each([
    [
      "a namespace that is merged",
      "x: &m {namespace: prod}\nmetadata:\n  <<: *m\n  name: a\n",
      "prod",
    ],
    ["an alias", "x: &n prod\nmetadata: {name: a, namespace: *n}\n", "prod"],
    ["a namespace of null", "metadata: {name: a, namespace: ~}\n", undefined],
  ])("%s", (_name, source, namespace) => {
    const ref = k8sYaml.reference(encode(`apiVersion: v1\nkind: ConfigMap\n${source}`));
    expect(ref).toEqual({ kind: "ConfigMap", name: "a", ...(namespace && { namespace }) });
  });

  test.each(["yes", "0123", "1e3", "2.0"])("an unquoted name of %s is not a string", (name) => {
    const source = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
    const error = failure(() => k8sYaml.reference(encode(source)));
    expect(error).toMatchObject({ code: "invalid_manifest", field: "metadata.name" });
    expect(error.reason).toMatch(/must be a string, not a (?:boolean|number): put it in quotes/);
  });
});

describe("documents that are empty do not count", () => {
  test.each([
    ["a separator at the end", `${header}---\n`],
    ["a separator at the start", `---\n${header}`],
    [
      "what `helm template` prints of nothing",
      `---\n# Source: none.yaml\n---\n# Source: a.yaml\n${header}`,
    ],
    ["an end mark", `${header}...\n`],
    ["an end mark before the first separator", `...\n---\n${header}`],
    ["several end marks and comments before it", `# a\n... # b\n...\n# c\n---\n${header}`],
  ])("%s", (_name, source) => {
    expect(k8sYaml.reference(encode(source))).toEqual({ kind: "ConfigMap", name: "a" });
  });

  test("a body with only empty documents is not a manifest", () => {
    const error = failure(() => k8sYaml.reference(encode("---\n# Source: none.yaml\n")));
    expect(error).toMatchObject({
      code: "invalid_manifest",
      reason: "a manifest must be a mapping, not null",
    });
  });
});

/** Refused in apply and in translation. */
const refusals: readonly (readonly [name: string, source: string, reason: string])[] = [
  ["an empty body", "", "the body contains no YAML document"],
  ["comments only", "# nothing\n", "the body contains no YAML document"],
  ["two documents", `${header}---\n${header}`, "2 YAML documents: split it with readManifests"],
  [
    "equal keys",
    `${header}data:\n  a: 1\n  b: 2\n  "a": 3\n`,
    'line 7, column 3: duplicate key "a"',
  ],
  ["a first document after ... without ---", `...\n${header}`, "expected --- to start"],
  ["equal keys in braces", `${header}data: {a: 1, a: 2}`, 'line 4, column 14: duplicate key "a"'],
  ["a merged number key that collides with a string key", '{"1": a, <<: {1: b}}', "colliding keys"],
  [
    "a number key that collides with a merged string key",
    '{<<: {"1": b}, 1: a}',
    'duplicate key "1"',
  ],
  ["merged integer and float keys that collide", "{<<: [{1: a}, {1.0: b}]}", "colliding keys"],
  [
    "null as a key",
    `${header}data: {~: a}`,
    "line 4, column 8: Kubernetes does not accept this key",
  ],
  [
    "a list as a key",
    `${header}data: {[a]: b}`,
    "line 4, column 8: Kubernetes does not accept this key",
  ],
  ["an alias without an anchor", `${header}data: *x`, "line 4, column 7: unknown anchor"],
  [
    "an alias inside its own anchor",
    `${header}data: &x {a: [*x]}`,
    "an alias must not be inside the node that it refers to",
  ],
  ["a lone surrogate", String.raw`a: "\ud800"`, "line 1, column 5: invalid escape sequence"],
  [
    "a control character",
    "a: \u0007",
    "line 1, column 4: the character U+0007 is not allowed in YAML",
  ],
  [
    "indentation between two levels",
    "a:\n    b: 1\n  c: 2\n",
    "line 3, column 3: unexpected content: check the indentation",
  ],
  [
    "a tab as indentation",
    "a:\n\tb: 1\n",
    "line 2, column 1: tabs are not allowed in indentation: use spaces",
  ],
  ["an open bracket", `${header}data: [1,\n  2\n`, "line 4, column 7: this bracket is not closed"],
  ["an open quote", 'a: "b', "line 1, column 4: this quote is not closed"],
  ["an unknown escape", String.raw`a: "\z"`, "line 1, column 5: invalid escape sequence"],
  [
    "a value with a colon",
    "a: b: c",
    "line 1, column 5: a value that contains a colon and a space must be in quotes",
  ],
  ["text after a closing quote", 'a: "b" c', "line 1, column 8: unexpected text after the value"],
  ["nesting in brackets", "[".repeat(129), "more than 128 levels of nesting"],
  ["nesting in braces", "{a: ".repeat(129), "more than 128 levels of nesting"],
  ["nesting in dashes", "- ".repeat(129), "more than 128 levels of nesting"],
  ["nesting in explicit keys", "? ".repeat(129), "more than 128 levels of nesting"],
  ["nesting in pairs inside brackets", "[a: ".repeat(65), "more than 128 levels of nesting"],
  [
    "nesting through aliases",
    `a: &a ${nest(100)}\nb: &b [*a]\nc: ${nest(28, "*b")}`,
    "line 3, column 32: more than 128",
  ],
  ["a bomb of aliases", bomb(20), "aliases expand to far more than the size of the body"],
  ["a bomb of merges", mergeBomb(), "aliases expand to far more than the size of the body"],
  [
    "content after the end of the document",
    "{a: 1}\nb: 2\n",
    "line 2, column 1: unexpected content after the document",
  ],
];

describe("refused", () => {
  test.each(refusals)("%s", (_name, source, reason) => {
    for (const read of [k8sYaml.reference, readYaml]) {
      const error = failure(() => read(encode(source)));
      expect(error.code).toBe("invalid_manifest");
      expect(error.reason).toContain(reason);
      expect(error.reason).not.toContain("\n");
    }
  });

  test.each([
    "metadata:\n  name: {{ .Values.name }}\n",
    "metadata:\n  name: {{ .Release.Name }}-web\n",
    'metadata:\n  labels:\n    {{- include "web.labels" . | nindent 4 }}\n',
    "{{- if .Values.enabled }}\nkind: ConfigMap\n{{- end }}\n",
  ])("a template that was not rendered: %j", (source) => {
    expect(failure(() => readYaml(encode(source))).reason).toContain(
      "an unrendered {{ … }} template",
    );
  });

  test.each(["\ufeff---\n", "\ufeff# c\n", "---\n\ufeff"])(
    "a byte order mark after %j",
    (source) => {
      const body = source.startsWith("---") ? source + header : header + source + header;
      expect(failure(() => k8sYaml.reference(encode(body))).reason).toContain("byte order mark");
    },
  );

  test("bytes that are not UTF-8", () => {
    const error = failure(() => readYaml(Uint8Array.of(0x61, 0x3a, 0x0a, 0x20, 0xff)));
    expect(error.message).toBe("[invalid_manifest] line 2, column 2: the body is not valid UTF-8");
  });
});

describe("large input within the limits", () => {
  test("128 levels", () => {
    expect(() => readYaml(encode(nest(128)))).not.toThrow();
  });

  test.for(["!a", "&a"])("%s on each of 50,000 lines", (property) => {
    expect(readYaml(encode(`${`${property}\n`.repeat(50_000)}x`))).toBe("x");
  });

  test("a megabyte in one scalar, 20,000 keys, 1,000 uses of an anchor", () => {
    const keys = Array.from({ length: 20_000 }, (_, index) => `  k${index}: v`).join("\n");
    const source = `text: ${"x".repeat(1_000_000)}\nkeys:\n${keys}\nb: &b {c: [1, 2, 3]}\nuses: [${"*b,".repeat(1000)}]`;
    const manifest = readYaml(encode(source)) as ReadonlyMap<string, ReadonlyMap<string, unknown>>;
    expect(manifest.get("keys")?.size).toBe(20_000);
  });
});

test("infinity may be a key or a quoted string", () => {
  const manifest = readYaml(encode('? .inf\n: ".inf"\n.nan: !!str .nan\n'));
  expect(manifest).toEqual(
    new Map([
      [".inf", ".inf"],
      [".nan", ".nan"],
    ]),
  );
});

test.each([".inf", "-.INF", ".nan"])("%s is applied, but not translated", (number) => {
  expect(k8sYaml.reference(encode(`${header}data: ${number}`))).toEqual({
    kind: "ConfigMap",
    name: "a",
  });
  const error = failure(() => readYaml(encode(`a: ${number}`)));
  expect(error.code).toBe("unsupported_format");
  expect(error.reason).toMatch(/^line 1, column 4: cannot be translated/);
});

function nest(levels: number, core = ""): string {
  return "[".repeat(levels) + core + "]".repeat(levels);
}

function bomb(doublings: number): string {
  const lines = Array.from({ length: doublings }, (_, i) => `b${i}: &b${i + 1} [*b${i}, *b${i}]`);
  return `a: &b0 x\n${lines.join("\n")}`;
}

function mergeBomb(): string {
  const keys = Array.from({ length: 2_000 }, (_, i) => `k${i}: `).join(",");
  return `a: &a {${keys}}\nb:\n${"- <<: *a\n".repeat(2_000)}`;
}
