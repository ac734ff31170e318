/** A file with several manifests is split as kubectl splits it, or rejected as a whole. */

import { describe, expect, test } from "vitest";
import { createInMemoryBackend, readManifests } from "../../src/index.ts";
import { maxReferenceFieldLength } from "../../src/reference/index.ts";
import { encode } from "./arbitrary-values.ts";
import { failure } from "./failure.ts";

const pod = (name: string): string => `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\n`;

/** Each manifest as its line and its text. */
function read(source: string | Uint8Array, format: "yaml" | "json" = "yaml"): [number, string][] {
  const bytes = typeof source === "string" ? encode(source) : source;
  return readManifests(bytes, format).map(({ line, body }) => [
    line,
    new TextDecoder().decode(body),
  ]);
}

describe("YAML", () => {
  test("concatenated files split back into the originals", () => {
    const files = [
      `# The first.\n${pod("a")}`,
      `\n# The second.\n${pod("b")}# Its end.\n`,
      pod("c"),
    ];
    expect(read(files.join("---\n"))).toEqual([
      [1, files[0]],
      [7, files[1]],
      [15, files[2]],
    ]);
  });

  test("only a document marker splits the file", () => {
    const script = `${pod("a")}data: |\n  ---\n  kind: Secret\ntext: "--- b"\n`;
    expect(read(`--- # Here.\n${script}...\n---\n${pod("b")}`)).toEqual([
      [1, `--- # Here.\n${script}...\n`],
      [12, pod("b")],
    ]);
  });

  test("empty documents are skipped", () => {
    expect(read(`---\n# Source: a.yaml\n---\n---\nnull\n---\n${pod("a")}---\n`)).toEqual([
      [7, pod("a")],
    ]);
    expect(read("")).toEqual([]);
  });

  test("an anchor is scoped to its document", () => {
    const source = `${pod("&name a")}---\n${pod("*name")}`;
    expect(failure(() => read(source)).reason).toMatch(
      /^document 2: line 9, column 9: unknown anchor/,
    );
  });

  test("each document may start with a byte order mark, as Windows editors write it", () => {
    const files = [pod("a"), pod("b"), pod("c")].map((file) => `\ufeff${file}`);
    expect(read(files.join("---\r\n"))).toEqual([
      [1, pod("a")],
      [6, pod("b")],
      [11, pod("c")],
    ]);
  });

  test("a comment may follow --- without a blank", () => {
    expect(read(`${pod("a")}---# Next.\n${pod("b")}`)).toEqual([
      [1, pod("a")],
      [5, `--- # Next.\n${pod("b")}`],
    ]);
  });

  test.each(["\u2028---#", "\n---a\n\ufeff"])(
    "%j inside quotes does not start a document",
    (text) => {
      const source = `${pod("a")}data: "${text}"\n`;
      expect(read(source)).toEqual([[1, source]]);
    },
  );

  test("Windows line breaks and UTF-16", () => {
    const source = `\ufeff${pod("a")}---\n${pod("b")}`.replaceAll("\n", "\r\n");
    const expected = [
      [1, pod("a")],
      [6, pod("b")],
    ];
    expect(read(source)).toEqual(expected);
    expect(read(Buffer.from(source, "utf16le"))).toEqual(expected);
  });
});

describe("lists", () => {
  test("yield their items, which inherit the kind of a typed list", () => {
    const list = `apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: DeploymentList
  metadata: {}
  items:
  - metadata: {name: a} # A comment.
- {kind: Pod, apiVersion: v1, metadata: {name: "1"}}
`;
    expect(read(`${pod("a")}---\n${list}`)).toEqual([
      [1, pod("a")],
      [6, "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: a\n"],
      [6, 'kind: Pod\napiVersion: v1\nmetadata:\n  name: "1"\n'],
    ]);
  });

  test("may be empty", () => {
    expect(read('{"apiVersion": "v1", "kind": "List", "items": []}', "json")).toEqual([]);
    expect(read("{apiVersion: v1, kind: PodList, items: null}")).toEqual([]);
  });
});

describe("JSON", () => {
  const json = (name: string): string =>
    `{\n  "apiVersion": "v1",\n  "kind": "Pod",\n  "metadata": {\n    "name": "${name}"\n  }\n}\n`;

  test("concatenated objects, as jq writes them", () => {
    const list = `{"apiVersion": "v1", "kind": "List", "items": [${json("c")}]}`;
    expect(read(`\ufeff${json("a")}${json("b")}${list}`, "json")).toEqual([
      [1, json("a")],
      [8, json("b")],
      [15, json("c")],
    ]);
  });

  test("the error identifies the invalid object", () => {
    expect(failure(() => read(`${json("a")},${json("b")}`, "json")).reason).toBe(
      "document 2: line 8, column 1: expected a value",
    );
  });
});

test.each([
  [
    `${pod("a")}---\n---\n${pod("")}`,
    "document 3, line 7: metadata.name must be a string, not null",
  ],
  [`${pod("a")}---\nkind: [\n`, "document 2: line 6, column 7: this bracket is not closed"],
  [`${pod("a")}---\nkind: Kustomization\n`, "document 2, line 6: kind belongs to kustomize"],
  [pod("web-{{ .Release.Name }}"), "document 1, line 1: metadata.name contains {{ … }}"],
  [`${pod("a")}  namespace: "{{ .Release.Namespace }}"`, "metadata.namespace contains {{ … }}"],
  ["apiVersion: v1\nkind: List\nitems: [{}]", "document 1, line 1, item 1: apiVersion is missing"],
  ["apiVersion: v1\nkind: List\nitems: {}", "document 1, line 1: items must be a list"],
  [
    "{apiVersion: v1, kind: PodList, items: [1]}",
    "document 1, line 1, item 1: a manifest must be a",
  ],
])("reports the location of an error: %j", (source, reason) => {
  const error = failure(() => read(source));
  expect(error.code).toBe("invalid_manifest");
  expect(error.reason).toContain(reason);
});

test("an invalid name is rejected before anything is applied", () => {
  const error = failure(() =>
    read(`${pod("a")}---\n${pod("b".repeat(maxReferenceFieldLength + 1))}`),
  );
  expect(error).toMatchObject({ code: "invalid_reference", field: "name" });
  expect(error.reason).toMatch(/^document 2, line 6: /);
});

test("arguments of a wrong type", () => {
  expect(() => readManifests(pod("a") as never, "yaml")).toThrow(TypeError);
  expect(() => readManifests(encode(pod("a")), "hcl" as never)).toThrow(TypeError);
});

test("what it returns can be applied", async () => {
  await using store = await createInMemoryBackend();
  for (const { body } of readManifests(encode(`${pod("a")}---\n${pod("b")}`), "yaml"))
    await store.apply("yaml", body);
  const { items } = await store.list("Pod", undefined, "yaml");
  expect(items.map(({ ref }) => ref.name)).toEqual(["a", "b"]);
});
