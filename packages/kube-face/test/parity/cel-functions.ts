/** CEL functions that the library gets wrong or lacks. */

import { expect, test } from "vitest";
import { listAt, textAt } from "../../src/values/read.ts";
import type { Client } from "./client.ts";

/**
 * A rule, and the strings that it accepts and refuses. A rule refuses a string if it fails on it.
 */
const cases: readonly (readonly [
  rule: string,
  accepted: readonly string[],
  refused: readonly string[],
])[] = [
  ["self.split('=', 2)[1] == 'b=c'", ["a=b=c"], ["a=b"]],
  ["self.split('', 2) == ['😀', 'ab'] && self.split('').size() == 3", ["😀ab"], []],
  ["self.split(',', 0) == [] && self.split(',', -1).size() == 3", ["a,b,c"], []],
  ["self.indexOf('/', 2) == -1", ["a/", "a", "😀/"], ["ab/"]],
  ["self.indexOf('b') == 1 && self.lastIndexOf('b') == 2", ["😀bb"], []],
  ["self.lastIndexOf('a', 2) == -1", ["aa", "😀bba"], ["aaa"]],
  ["self.indexOf('', 3) == 3", ["abc"], ["a"]],
  ["self.lastIndexOf('', 3) == 3", ["abc"], ["a"]],
  ["self.indexOf('a', -1) < 9", [], ["a"]],
  ["self.charAt(1) == 'a' && self.charAt(2) == ''", ["😀a"], ["a"]],
  ["self.substring(1, 2) == 'a' && self.substring(2) == 'b'", ["😀ab"], ["😀"]],
  ["self.replace('a', 'b', -1) == 'bbb' && self.replace('a', '', 2) == 'a'", ["aaa"], []],
  ["self.replace('', '-') == '-a-😀-' && self.replace('', '-', 2) == '-a-😀'", ["a😀"], []],
  ["duration(self).getMilliseconds() >= 100", ["2s", "1h", "100000μs"], ["99ms"]],
  ["duration(self) <= duration('1h')", ["0", "1.s"], ["", "+", "1d"]],
  ["timestamp(int(self)).getFullYear() == 2024", ["1704067300"], ["1", "999999999999"]],
  [
    "timestamp(self).getMonth() < 12",
    ["2024-02-29T00:00:00.1234567891Z"],
    ["2024-02-30T00:00:00Z", "2024-02-01T24:00:00Z"],
  ],
  [
    "timestamp(self).getDayOfYear() == 90 && timestamp(self).getHours() == 2",
    ["2024-03-31T02:30:00Z"],
    [],
  ],
  [
    "timestamp(self).getHours('Europe/Berlin') == 0",
    ["2024-07-01T22:30:00Z"],
    ["2024-01-01T22:30:00Z"],
  ],
  [
    "timestamp(self).getMinutes('-03:30') == 30 && timestamp(self).getDate('UTC') == 1",
    ["2024-07-01T00:00:00Z"],
    [],
  ],
  ["uint(self) >= 0u", ["16"], ["", "0x10", "+1", "-1", " 1"]],
  [
    "isIP(self)",
    ["64:ff9b::1.2.3.4", "1.2.3.4"],
    ["::ffff:1.2.3.4", "::ffff:102:304", "fe80::1%eth0", "01.2.3.4"],
  ],
  ["isCIDR(self)", ["10.0.0.1/8", "::/0"], ["10.0.0.0/08", "fe80::%eth0/64", "::ffff:1.2.3.4/100"]],
  [
    "isURL(self)",
    [
      "https://u:p@a.example:80/b?c=%zz#d",
      "/path",
      "//a b",
      "mailto:a@b",
      "http://[::1]:80",
      "http://",
      "db://a:1,b:2",
      "*",
    ],
    [
      "",
      "a.example",
      "../a",
      "https://a b",
      "https://a:b",
      "http://::1",
      "http://a/%zz",
      "http://[::1",
      "http://a#b",
      "/a\n",
    ],
  ],
  [
    "url(self).getScheme() == 'https' && url(self).getPort() == ''",
    ["HTTPS://a", "https://a:"],
    ["a", "https://a:1"],
  ],
  [
    "url(self).getHost() == '[::1]:80' && url(self).getHostname() == '::1'",
    ["http://u@[::1]:80/", "//[::1]:80"],
    [],
  ],
  [
    "url(self).getEscapedPath() == '/a%20b/%C3%A9'",
    ["http://h/a b/é#f", "/a%20b/%C3%A9?q"],
    ["http://h"],
  ],
  ["url(self).getQuery() == {'a': ['1', ' '], 'b': ['']}", ["/?a=1&a=+&b&c;d&e=%"], ["/"]],
  ["url(self) == url('http://a/b')", ["HTTP://a/b"], ["http://a/c"]],
];

export function celFunctionTests(client: Client): void {
  test("rules give Kubernetes' verdicts", async () => {
    const fields = cases.flatMap(([rule, accepted, refused]) =>
      [...accepted, ...refused].map((value) => ({
        rule,
        value,
        isRefused: refused.includes(value),
      })),
    );
    const properties = Object.fromEntries(
      fields.map(({ rule }, index) => [
        `f${index}`,
        { type: "string", maxLength: 64, "x-kubernetes-validations": [{ rule }] },
      ]),
    );
    const path = await client.define("Verdict", { type: "object", properties });
    const spec = Object.fromEntries(fields.map(({ value }, index) => [`f${index}`, value]));
    const object = { apiVersion: "example.com/v1", kind: "Verdict", metadata: { name: "a" }, spec };
    const { body, warnings } = await client.send("POST", path, object);
    const failed = new Set(
      listAt(body, "details", "causes").map((cause) => textAt(cause, "field")),
    );
    expect(
      fields.filter(({ isRefused }, index) => isRefused !== failed.has(`spec.f${index}`)),
    ).toEqual([]);
    expect(warnings).toEqual([]);
  });

  test("a map has a key whose value is null", async () => {
    const rule = "has(self.a) && 'a' in self && !has(self.b)";
    const additionalProperties = { type: "string", nullable: true };
    const schema = { type: "object", additionalProperties, "x-kubernetes-validations": [{ rule }] };
    const path = await client.define("Nullable", schema);
    const object = {
      apiVersion: "example.com/v1",
      kind: "Nullable",
      metadata: { name: "a" },
      spec: { a: null },
    };
    expect(await client.send("POST", path, object)).toMatchObject({ status: 201, warnings: [] });
  });
}
