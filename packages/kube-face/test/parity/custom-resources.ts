/** Validation of custom resources by their schema, and of the definitions themselves. */

import { beforeAll, expect, test } from "vitest";
import { textAt } from "../../src/values/read.ts";
import { definition, definitions, mergePatch } from "../support.ts";
import { type Client, uniqueName } from "./client.ts";

const string = { type: "string" };
const integer = { type: "integer" };
const strings = { type: "array", items: string };

function rule(text: string, extra: object = {}): object {
  return { "x-kubernetes-validations": [{ rule: text, message: "the rule failed", ...extra }] };
}

const smallSet = { type: "array", items: integer, maxItems: 9, "x-kubernetes-list-type": "set" };
const smallMap = {
  type: "array",
  maxItems: 9,
  "x-kubernetes-list-type": "map",
  "x-kubernetes-list-map-keys": ["id"],
  items: { type: "object", required: ["id"], properties: { id: integer, set: smallSet } },
};

/** A field's schema, a valid value, an invalid value, and a part of the error message. */
const cases: Readonly<Record<string, readonly [object, unknown, unknown, string]>> = {
  pattern: [{ ...string, pattern: "(?i)^[a-z]+$" }, "A", "1", "should match '(?i)^[a-z]+$'"],
  maxLength: [{ ...string, maxLength: 3 }, "äöü", "abcd", "Too long: may not be more than 3"],
  minLength: [{ ...string, minLength: 1 }, "a", "", "should be at least 1 chars long"],
  maxItems: [
    { ...strings, maxItems: 1 },
    ["a"],
    ["a", "b"],
    "Too many: 2: must have at most 1 item",
  ],
  minItems: [{ ...strings, minItems: 1 }, ["a"], [], "should have at least 1 items"],
  maxProperties: [
    { type: "object", additionalProperties: string, maxProperties: 1 },
    { a: "" },
    { a: "", b: "" },
    "Too many: 2",
  ],
  dateTime: [
    { ...string, format: "date-time" },
    "2026-01-02T03:04:05Z",
    "x",
    'must be of type date-time: "x"',
  ],
  address: [{ ...string, format: "ipv4" }, "10.0.0.1", "10.0.0", "must be of type ipv4"],
  set: [
    { ...strings, "x-kubernetes-list-type": "set" },
    ["a"],
    ["a", "a"],
    '[1]: Duplicate value: "a"',
  ],
  map: [
    {
      type: "array",
      "x-kubernetes-list-type": "map",
      "x-kubernetes-list-map-keys": ["name"],
      items: { type: "object", required: ["name"], properties: { name: string, n: integer } },
    },
    [{ name: "a" }, { name: "b" }],
    [{ name: "a" }, { name: "a", n: 1 }],
    "[1]: Duplicate value",
  ],
  oneOf: [
    {
      type: "object",
      properties: { a: string, b: string },
      oneOf: [{ required: ["a"] }, { required: ["b"] }],
    },
    { a: "" },
    { a: "", b: "" },
    "must validate one and only one schema (oneOf)",
  ],
  not: [{ ...string, not: { enum: ["a"] } }, "b", "a", "must not validate the schema (not)"],
  intOrString: [{ "x-kubernetes-int-or-string": true }, "1%", true, "of type integer,string"],
  exclusive: [{ ...integer, minimum: 0, exclusiveMinimum: true }, 1, 0, "should be greater than 0"],
  multipleOf: [{ ...integer, multipleOf: 5 }, 10, 11, "should be a multiple of 5"],
  nullItem: [strings, ["a"], [null], "must be of type string"],
  range: [
    { type: "object", properties: { min: integer, max: integer }, ...rule("self.min <= self.max") },
    { min: 1, max: 2 },
    { min: 2, max: 1 },
    "spec.range: Invalid value: the rule failed",
  ],
  missingField: [
    { type: "object", properties: { a: strings }, ...rule("size(self.a) > 0") },
    { a: ["x"] },
    {},
    "evaluating rule: the rule failed",
  ],
  division: [{ ...integer, ...rule("self / 2 == 1") }, 3, 4, "Invalid value: 4: the rule failed"],
  escaped: [
    {
      type: "object",
      properties: { namespace: string, "a-b": string },
      ...rule("self.__namespace__ == self.a__dash__b"),
    },
    { namespace: "x", "a-b": "x" },
    { namespace: "x", "a-b": "y" },
    "the rule failed",
  ],
  isIP: [{ ...string, maxLength: 64, ...rule("!isIP(self)") }, "web", "::1", "the rule failed"],
  duration: [
    { ...string, format: "duration", ...rule("self < duration('1h')") },
    "59m",
    "61m",
    "the rule failed",
  ],
  days: [
    { ...string, format: "duration", ...rule("self > duration('36h')") },
    "2d",
    "1 day",
    "the rule failed",
  ],
  index: [{ ...strings, ...rule("self[0] != ''") }, ["a"], [], "evaluating rule"],
  divisionByZero: [{ ...integer, ...rule("10 / self > 0") }, 1, 0, "evaluating rule"],
  overflow: [{ ...integer, ...rule("self * self > 0") }, 1, 4e9, "evaluating rule"],
  conversion: [{ ...string, maxLength: 9, ...rule("int(self) >= 0") }, "1", "", "evaluating rule"],
  overload: [
    { "x-kubernetes-int-or-string": true, ...rule("self > 0") },
    1,
    "a",
    "the rule failed",
  ],
  setEquality: [{ ...smallSet, ...rule("self == [1, 2]") }, [2, 1], [1, 3], "the rule failed"],
  setUnion: [{ ...smallSet, ...rule("size(self + [1]) == 2") }, [2, 1], [2, 3], "the rule failed"],
  mapEquality: [
    {
      type: "object",
      properties: { a: smallMap, b: smallMap },
      ...rule("dyn(self.a) == dyn(self.b)"),
    },
    { a: [{ id: 1, set: [1, 2] }, { id: 2 }], b: [{ id: 2 }, { id: 1, set: [2, 1] }] },
    { a: [{ id: 1, set: [1] }], b: [{ id: 1, set: [2] }] },
    "the rule failed",
  ],
  longFilter: [
    {
      type: "array",
      items: integer,
      maxItems: 20_000,
      ...rule("self.filter(n, n > 0).all(n, n == 1)"),
    },
    Array.from({ length: 20_000 }, () => 1),
    [2],
    "the rule failed",
  ],
  hostname: [{ ...string, format: "hostname" }, "a.example", "10.0.0.1", "of type hostname"],
  longName: [{ ...string, format: "k8s-long-name" }, "a".repeat(253), "a".repeat(254), "long-name"],
  shortName: [
    { ...string, format: "k8s-short-name" },
    "a".repeat(63),
    "a".repeat(64),
    "short-name",
  ],
  isbn: [{ ...string, format: "isbn" }, "0-321-75104-3", "0-321-75104-4", "of type isbn"],
  card: [{ ...string, format: "creditcard" }, "4111111111111111", "4111111111111112", "creditcard"],
  int64: [{ ...integer, format: "int64" }, 2 ** 31, 1e19, "must be of type integer"],
  defaultItem: [{ type: "array", items: { ...string, default: "a" } }, [null], [1], "type string"],
  computed: [
    { ...integer, ...rule("self > 0", { messageExpression: "self == 0 ? 'zero' : 'negative'" }) },
    1,
    0,
    "zero",
  ],
};

export function customResourceTests(client: Client): void {
  let checks: string;
  beforeAll(async () => {
    const fields = Object.entries(cases).map(([name, [schema]]) => [name, schema]);
    const fixed = { ...string, maxLength: 9, ...rule("self == oldSelf") };
    const properties = { ...Object.fromEntries(fields), fixed };
    checks = await client.define("Check", { type: "object", properties });
  });

  function create(path: string, kind: string, spec: object, name = uniqueName("object")) {
    return client.send("POST", path, {
      apiVersion: "example.com/v1",
      kind,
      metadata: { name },
      spec,
    });
  }

  test.each(Object.entries(cases))("%s", async (field, [, valid, invalid, message]) => {
    const accepted = await create(checks, "Check", { [field]: valid });
    expect(accepted).toMatchObject({ status: 201, warnings: [] });
    const refused = await create(checks, "Check", { [field]: invalid });
    expect(refused.status).toBe(422);
    expect(textAt(refused.body, "message")).toContain(message);
  });

  test("a transition rule compares with the previous value", async () => {
    const name = uniqueName("fixed");
    expect((await create(checks, "Check", { fixed: "a" }, name)).status).toBe(201);
    const path = `${checks}/${name}`;
    expect((await client.patch(path, { spec: { minLength: "a" } })).status).toBe(200);
    expect((await client.patch(path, { spec: { fixed: "b" } })).status).toBe(422);
  });

  test("an object that breaks a newer schema can be changed in other fields, and deleted", async () => {
    const schema = (a: object) => ({ type: "object", properties: { a, b: string, c: integer } });
    const path = await client.define("Ratchet", schema(string));
    await create(path, "Ratchet", { a: "long" }, "old");
    const stricter = definition(
      "Ratchet",
      schema({ ...string, pattern: "^x", ...rule("self == 'x'") }),
    );
    await client.ok("PATCH", `${definitions}/ratchets.example.com`, stricter, mergePatch);
    const status = async () =>
      (await create(`${path}?dryRun=All`, "Ratchet", { a: "long" })).status;
    await expect.poll(status, { timeout: 60_000 }).toBe(422);
    expect((await client.patch(`${path}/old`, { spec: { b: "new" } })).status).toBe(200);
    expect((await client.patch(`${path}/old`, { spec: { a: "longer" } })).status).toBe(422);
    expect((await client.send("DELETE", `${path}/old`)).status).toBe(200);
  });

  test.each([
    ["no schema", definition("Bad", undefined, { schema: undefined })],
    ["a field without a type", definition("Bad", { properties: { a: string } })],
    ["a list without items", definition("Bad", { type: "array" })],
    ["an invalid pattern", definition("Bad", { ...string, pattern: "(?=a)" })],
    ["an unknown type", definition("Bad", { type: "text" })],
    ["a reference", definition("Bad", { ...string, $ref: "#/a" })],
    ["uniqueItems", definition("Bad", { ...strings, uniqueItems: true })],
    ["an invalid default", definition("Bad", { ...integer, minimum: 2, default: 1 })],
    ["a default with an unknown field", definition("Bad", { type: "object", default: { a: 1 } })],
    [
      "an unknown list key",
      definition("Bad", { ...smallMap, "x-kubernetes-list-map-keys": ["a"] }),
    ],
    [
      "an optional list key",
      definition("Bad", { ...smallMap, items: { ...smallMap.items, required: [] } }),
    ],
    [
      "a rule about an unknown nested field",
      definition("Bad", {
        type: "object",
        properties: { a: smallMap.items },
        ...rule("self.a.b > 0"),
      }),
    ],
    ["no storage version", definition("Bad", undefined, { storage: false })],
    [
      "a rule about an unknown field",
      definition("Bad", { type: "object", properties: { a: integer }, ...rule("self.b > 0") }),
    ],
  ])("a definition with %s is refused", async (_, body) => {
    expect((await client.send("POST", definitions, body)).status).toBe(422);
  });
}
