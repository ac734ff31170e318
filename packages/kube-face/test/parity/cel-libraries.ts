/** Model-written rules that use Kubernetes' CEL libraries and the optional syntax. */

import { expect, test } from "vitest";
import { listAt, textAt } from "../../src/values/read.ts";
import { definition, definitions } from "../support.ts";
import type { Client } from "./client.ts";

const text = { type: "string", maxLength: 16 };
const integer = { type: "integer" };

function listOf(items: object, others: object = {}): object {
  return { type: "array", maxItems: 4, items, ...others };
}

const properties = {
  name: text,
  absent: text,
  unset: { ...text, nullable: true },
  inner: { type: "object", properties: { size: integer, absent: integer } },
  gone: { type: "object", properties: { size: integer, words: listOf(text) } },
  labels: { type: "object", maxProperties: 4, additionalProperties: text },
  numbers: listOf(integer),
  tags: listOf(text, { "x-kubernetes-list-type": "set" }),
  weights: listOf({ type: "number" }),
  delays: listOf({ ...text, format: "duration" }),
  ports: listOf({ type: "object", properties: { name: text, port: integer } }),
};

const self = {
  name: "a1b22",
  unset: null,
  inner: { size: 3 },
  labels: { app: "web", "x/y": "" },
  numbers: [3, 1, 2],
  tags: ["b", "a"],
  weights: [],
  delays: [],
  ports: [{ name: "b", port: 80 }, { port: 22 }],
};

/** Rules that are true for `self`. */
const holding = [
  "self.?name.orValue('') == 'a1b22' && self.?absent.orValue('x') == 'x'",
  "!self.?unset.hasValue() && self.?name.value() == self.name",
  "self.?gone.size.orValue(7) == 7 && self.?inner.absent.orValue(7) == 7",
  "self.?inner.?size == optional.of(3) && self.?gone.?size == optional.none()",
  "self.?gone.words[0].orValue('x') == 'x' && self.?numbers[1] == optional.of(1)",
  "has(self.?inner.size) && !has(self.?gone.size) && !has(self.?inner.absent)",
  "self.labels[?'app'].hasValue() && !self.labels[?self.name].hasValue()",
  "self.numbers[?2].value() == 2 && !self.numbers[?3].hasValue() && !self.numbers[?-1].hasValue()",
  "self.?labels[?'x/y'].value().size() == 0 && self.labels.?app.orValue('') == 'web'",
  "[?self.?absent, 'b', ?self.?name] == ['b', 'a1b22']",
  "[?true ? self.?absent : self.?name] == [] && 'a1b22' in [?self.?name]",
  "{?'a': self.?absent, 'b': 'c', ?'d': self.?name} == {'b': 'c', 'd': 'a1b22'}",
  "self.?absent.or(self.?name).value() == 'a1b22'",
  "self.?name.orValue(self.absent) == 'a1b22' && self.?name.or(optional.of(self.absent)).hasValue()",
  "self.?name.optMap(n, n.size()).value() == 5 && !self.?absent.optMap(n, n.size()).hasValue()",
  "self.?inner.optFlatMap(i, i.?size).hasValue() && !self.?inner.optFlatMap(i, i.?absent).hasValue()",
  "!optional.ofNonZeroValue('').hasValue() && !optional.ofNonZeroValue([]).hasValue()",
  "!optional.ofNonZeroValue(duration('0')).hasValue() && optional.ofNonZeroValue(timestamp(0)).hasValue()",
  "optional.of(optional.none()).hasValue() && type(self.?name) == optional_type",
  "self.numbers.first().value() == 3 && self.numbers.last().value() == 2 && !self.weights.last().hasValue()",
  "optional.unwrap([self.?name, self.?absent]) == ['a1b22'] && [self.?absent].unwrapOpt() == []",
  "self.ports.map(p, p.?name.orValue('none')) == ['b', 'none']",
  "self.?tags.value() == ['a', 'b']",
  "'a.?b [?c' .size() == 8 // it's .?\n && self\n .? name\n .hasValue() && self.numbers [ ?0 ].hasValue()",
  String.raw`r'\'.size() == '\''.size() && """a".?b""".size() == 5 && self.?name.hasValue()`,
  "self.labels.all(k, v, k.size() == 3 && v.size() <= 3) && !self.labels.all(k, v, v != '')",
  "self.numbers.exists(i, v, i == 2 && v == 2) && !self.numbers.exists(i, v, i == 3)",
  "self.numbers.existsOne(i, v, i == v) == false && self.numbers.exists_one(i, v, v == 3)",
  "self.ports.exists(i, p, i == 1 || p.name == 'c') && !self.ports.all(i, p, p.name == 'c')",
  "self.numbers.all(i, a, self.numbers.all(j, b, i == j || a != b))",
  "self.numbers.all(B, A, self.numbers[B] == A)",
  "self.numbers.transformList(i, v, i + v) == [3, 2, 4]",
  "self.numbers.transformList(i, v, i > 0, v * 2) == [2, 4]",
  "self.labels.transformMap(k, v, v + '!') == {'app': 'web!', 'x/y': '!'}",
  "self.numbers.transformMap(i, v, v > 1, v) == {0: 3, 2: 2}",
  "self.labels.transformMapEntry(k, v, {v: k}) == {'web': 'app', '': 'x/y'}",
  "self.labels.transformMapEntry(k, v, v != '', {v: k}) == {'web': 'app'}",
  "!self.numbers.isSorted() && self.weights.isSorted() && [1, 1, 2].isSorted()",
  "self.numbers.sum() == 6 && self.numbers.min() == 1 && self.tags.max() == 'b'",
  "self.weights.sum() + 0.5 < 1.0 && self.delays.sum() < duration('1s')",
  "[duration('1m'), duration('2s')].sum() == duration('62s') && [0.5, 1.0].sum() == 1.5",
  "self.numbers.sort() == [1, 2, 3] && self.numbers.reverse() == [2, 1, 3]",
  "self.ports.sortBy(p, p.port)[0].port == 22 && self.weights.sortBy(w, w) == []",
  "self.numbers.slice(1, 3) == [1, 2] && [1, 2, 1].distinct() == [1, 2] && lists.range(2) == [0, 1]",
  "[[1], [], [2, 3]].flatten() == [1, 2, 3] && [[[1]], [[2]]].flatten(2) == [1, 2]",
  "sets.contains(self.numbers, [1, 1, 3]) && !sets.contains(self.numbers, [4]) && sets.contains([1], [])",
  "sets.equivalent(self.numbers, [1, 2, 3, 3]) && !sets.equivalent(self.numbers, [1, 2])",
  "sets.intersects(self.tags, ['a', 'z']) && !sets.intersects(self.tags, ['z'])",
  "self.name.find('[0-9]+') == '1' && self.name.find('z') == ''",
  "self.name.findAll('[0-9]+') == ['1', '22'] && self.name.findAll('[0-9]', 2) == ['1', '2']",
  "'a😀b'.findAll('a*') == ['a', '', ''] && self.name.findAll('a', 0) == []",
  "quantity('1Gi').isGreaterThan(quantity('1G')) && quantity('1m').isLessThan(quantity('1'))",
  "quantity('1000m') == quantity('1') && quantity('0.1').add(quantity('0.2')) == quantity('300m')",
  "quantity('1k').sub(1).asInteger() == 999 && quantity('2') in [quantity('2000m')]",
  "semver('1.2.3').minor() == 2 && semver('1.0.0+a') == semver('v1', true)",
  "cidr('10.0.0.0/8').containsIP('10.1.2.3') && !cidr('10.0.0.0/8').containsIP(ip('11.0.0.0'))",
  "cidr('10.0.0.0/8').containsCIDR('10.1.0.0/16') && !cidr('10.0.0.0/8').containsCIDR(cidr('10.0.0.0/7'))",
  "!cidr('::/0').containsIP('1.2.3.4') && cidr('10.0.0.0/8') == cidr('10.0.0.1/8').masked()",
  "ip('::1') == ip('0::01') && type(ip('::1')) == net.IP && type(cidr('::/0')) == net.CIDR",
  "format.named('uuid').value().validate('a').hasValue() && !format.named('other').hasValue()",
  "self.labels.`x/y` == '' && !has(self.labels.`a-b`) && self.labels.?`x/y`.hasValue()",
  "optional.ofNonZeroValue(self.weights).hasValue()",
  "self.delays.sum() == duration('0s') && self.delays.sum().getSeconds() == 0",
  "string(1234567.5) == '1.2345675e+06' && string(0.00001) == '1e-05' && string(0.5) == '0.5'",
  "strings.quote(self.name) == '\"a1b22\"'",
];

/** Rules whose evaluation ends in an error. */
const failing = [
  "self.?absent.value() == ''",
  "self.gone.?size.hasValue()",
  "!has(self.gone.size)",
  "self.?absent.orValue(self.absent) == ''",
  "self.ports.all(i, p, p.name != 'z')",
  "self.numbers.transformMapEntry(i, v, {'k': v}).size() > 0",
  "self.weights.min() > 0.0",
  "self.numbers.slice(2, 4) == []",
  "[[1]].flatten(-1) == []",
  "lists.range(-1) == []",
  "[9223372036854775807, 1].sum() > 0",
  "self.name.find(self.name + '(') == ''",
  "sign(quantity(self.name)) == 0",
  "cidr('10.0.0.0/8').containsIP(self.name)",
];

export function celLibraryTests(client: Client): void {
  test("the libraries and the optional syntax give Kubernetes' results", async () => {
    // A rule that is skipped also passes, so each true one is negated.
    const cases = [
      ...holding.map((rule) => ({ rule: `!(${rule})`, verdict: "false" })),
      ...failing.map((rule) => ({ rule, verdict: "error" })),
    ];
    const fields = cases.map(({ rule }, index) => [
      `f${index}`,
      { type: "object", properties, "x-kubernetes-validations": [{ rule, message: "untrue" }] },
    ]);
    const schema = { type: "object", properties: Object.fromEntries(fields) };
    const path = await client.define("Library", schema);
    const results = [];
    for (const [index, { rule }] of cases.entries()) {
      const spec = { [`f${index}`]: self };
      const object = {
        apiVersion: "example.com/v1",
        kind: "Library",
        metadata: { name: "a" },
        spec,
      };
      const { body } = await client.send("POST", `${path}?dryRun=All`, object);
      const message = textAt(listAt(body, "details", "causes")[0], "message") ?? "true";
      const isError = message.endsWith("rule: untrue");
      const verdict = isError ? "error" : message.replace(/.*untrue$/, "false");
      results.push({ rule, verdict });
    }
    expect(results).toEqual(cases);
  });

  test("with optionalOldSelf, a transition rule also applies to a new value", async () => {
    const rule =
      "self.size >= oldSelf.?size.orValue(5) && oldSelf.size.hasValue() == oldSelf.hasValue()";
    const path = await client.define("Growing", {
      type: "object",
      properties: { size: integer },
      "x-kubernetes-validations": [{ rule, optionalOldSelf: true }],
    });
    const object = { apiVersion: "example.com/v1", kind: "Growing", metadata: { name: "a" } };
    const replies = [
      await client.send("POST", path, { ...object, spec: { size: 4 } }),
      await client.send("POST", path, { ...object, spec: { size: 7 } }),
      await client.patch(`${path}/a`, { spec: { size: 6 } }),
      await client.patch(`${path}/a`, { spec: { size: 8 } }),
    ];
    expect(replies.map(({ status }) => status)).toEqual([422, 201, 422, 200]);
  });

  test.each([
    "self.name ===",
    "self.name.isPalindrome()",
    "other.name == ''",
    "self.?other.hasValue()",
    "self.labels.all('k', v, true)",
  ])("a definition with the rule %s is refused", async (rule) => {
    const schema = { type: "object", properties, "x-kubernetes-validations": [{ rule }] };
    const reply = await client.send("POST", `${definitions}?dryRun=All`, definition("Bad", schema));
    const message = expect.stringContaining("compilation failed");
    expect(reply).toMatchObject({ status: 422, body: { message } });
  });
}
