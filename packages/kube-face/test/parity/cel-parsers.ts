/** Gives model-written strings to the CEL functions that parse them, on both servers. */

import { expect, test } from "vitest";
import { listAt, textAt } from "../../src/values/read.ts";
import { type Client, uniqueName } from "./client.ts";

function words(text: string): readonly string[] {
  return text.trim().split(/\s+/);
}

/** Each expression gives a string, a number or a boolean for each input, or fails. */
interface Family {
  readonly name: string;
  readonly expressions: readonly string[];
  readonly inputs: readonly string[];
}

const formats = words(`
  dns1123Label dns1123Subdomain dns1035Label qualifiedName labelValue uuid byte date datetime
  dns1123LabelPrefix dns1123SubdomainPrefix dns1035LabelPrefix uri
`);

const families: readonly Family[] = [
  {
    name: "quantities",
    expressions: [
      "isQuantity(self)",
      "sign(quantity(self))",
      "quantity(self).isInteger()",
      "quantity(self).asInteger()",
      "quantity(self).add(quantity('1k')).sub(1).asInteger()",
      "quantity(self).compareTo(quantity('1536Mi'))",
      "quantity(self) == quantity('1n') || quantity(self) == quantity('9223372036854775807')",
      "int(quantity(self).asApproximateFloat() * 1000.0)",
    ],
    inputs: [
      "",
      " 1",
      ...words(`
        0 -0 007 +1 1. .5 . - + Mi Ei e3 1.0 1000m 700m 1.5k 1.5Gi 1536Mi 1610612736 -1Ki 1Ti 99Ti
        100Ti 1Pi 8Ei 100Ei 1E 10E 1e3 1E3 1e-3 1e+3 1e 1e3k 1K 1ki 1mi 0.1n 1e-30 -0.1n 1e30 0e30
        999999999999999999 9223372036854775807 1.2.3 0x1 1_0 1e99999999999999999999 0.0000000000
      `),
    ],
  },
  {
    name: "versions",
    expressions: [
      "isSemver(self)",
      "isSemver(self, true)",
      "semver(self, true).major() * 100 + semver(self, true).patch()",
      "semver(self, true).compareTo(semver('1.0.0-rc.2'))",
      "semver(self).isLessThan(semver('1.0.0'))",
    ],
    inputs: [
      "",
      ...words(`
        1.0.0 v1.0.0 V1.0.0 1 v1.2 01.02.03 1.0.00-a 1.0.-a 1.0-a 1+a 1..0 1.0.0.0 1.0.0- 1.0.0+ 0.9.10
        1.0.0-rc 1.0.0-rc.2+b.01 1.0.0-rc.10 1.0.0-rc.02 1.0.0-rc.a 1.0.0-rc.2.1 1.0.0-RC.3 1.0.0-1
        1.0.0-a..b 1.0.0+a..b 1.0.0-a_b 1.0.0--+- 1.18446744073709551615.0 1.18446744073709551616.0
      `),
    ],
  },
  {
    name: "addresses",
    expressions: [
      "string(ip(self))",
      "ip.isCanonical(self)",
      "ip(self).family()",
      "ip(self).isUnspecified()",
      "ip(self).isLoopback()",
      "ip(self).isLinkLocalMulticast()",
      "ip(self).isLinkLocalUnicast()",
      "ip(self).isGlobalUnicast()",
    ],
    inputs: words(`
      0.0.0.0 0.0.0.1 127.9.0.1 169.254.1.1 224.0.0.9 224.0.1.0 240.0.0.1 255.255.255.255 10.0.0.1
      1.2.3 :: ::1 1:: ::1.2.3.4 2001:DB8::1 2001:db8:0:0:1:0:0:1 1:0:2:3:4:5:6:7 1::2:3:4:5:6:7
      fe80::1 febf::1 fec0::1 ff02::1 ff12::1 ff05::1 ::ffff:0:0 fe80::1%a
    `),
  },
  {
    name: "networks",
    expressions: [
      "string(cidr(self))",
      "string(cidr(self).masked())",
      "string(cidr(self).ip())",
      "cidr(self).prefixLength()",
      "cidr(self).containsCIDR('10.1.0.0/16') || cidr(self).containsIP('2001:db8::5')",
    ],
    inputs: words(`
      10.1.2.3/8 10.1.2.3/16 10.1.2.3/17 10.1.2.3/32 10.1.2.3/33 1.0.0.0/0 10.0.0.0 ::/0
      2001:DB8::7/126 2001:db8::7/127 ::1/128 ::1/129
    `),
  },
  {
    name: "formats",
    expressions: formats.map((name) => `format.${name}().validate(self).orValue([]).size()`),
    inputs: [
      "",
      "a".repeat(64),
      ...words(`
        a a- A- - a.b a.b- 1a A_b a.b/C /a a/ a/b/c A/b YQ== YQ 2024-02-29 2023-02-29
        2024-02-29T10:00:00Z https://a/b 123e4567-e89b-12d3-a456-426614174000
      `),
    ],
  },
  {
    name: "the messages of formats",
    expressions: formats
      .slice(0, -1)
      .map((name) => `format.${name}().validate(self).orValue([''])[0]`),
    inputs: ["_", "a.b", "A/b", "a/b/c", "a".repeat(64)],
  },
];

/** The message of a rule that is always false shows each result. */
async function resultsOn(client: Client, kind: string, family: Family): Promise<object> {
  const rules = family.expressions.map((expression) => ({
    rule: "false",
    message: "error",
    messageExpression: `'%s'.format([${expression}])`,
  }));
  const schema = { type: "string", maxLength: 64, "x-kubernetes-validations": rules };
  const path = await client.define(kind, schema);
  const results: Record<string, unknown> = {};
  for (const spec of family.inputs) {
    const object = { apiVersion: "example.com/v1", kind, metadata: { name: "a" }, spec };
    const { body } = await client.send("POST", path, object);
    const causes = listAt(body, "details", "causes");
    expect(causes).toHaveLength(rules.length);
    for (const [index, cause] of causes.entries()) {
      results[`${family.expressions[index]} of '${spec}'`] = textAt(cause, "message");
    }
  }
  return results;
}

export function celParserTests(simulated: Client, real: Client): void {
  test.each(families)("CEL reads $name alike", async (family) => {
    const kind = uniqueName("Parsed");
    expect(await resultsOn(simulated, kind, family)).toEqual(await resultsOn(real, kind, family));
  });
}
