/** Kubernetes' named formats in CEL, as in `format.dns1123Label().validate(self)`. */

import { type CelFunc, celFunc, celMethod, CelScalar } from "@bufbuild/cel";
import { dns1035Label, dnsLabel, labelValue, qualified, type Rule, subdomain } from "../names.ts";
import { OPAQUE, OpaqueType } from "./cel-opaque.ts";
import { optionalOf } from "./cel-optional.ts";
import { isUrl } from "./cel-urls.ts";
import { hasFormat } from "./formats.ts";

const { DYN, STRING } = CelScalar;

/** Returns what is wrong with the text. */
type Format = (text: string) => readonly string[];

function following({ pattern, maxLength, detail }: Rule, unit = "characters"): Format {
  return (text) => [
    ...(Buffer.byteLength(text) > maxLength ? [`must be no more than ${maxLength} ${unit}`] : []),
    ...(pattern.test(text) ? [] : [detail]),
  ];
}

/** A prefix may end in a dash. Kubernetes replaces that dash and the character before it. */
function prefixOf(format: Format): Format {
  return (text) => format(text.replace(/.-$/s, "a"));
}

function schemaFormat(name: string, problem: string): Format {
  return (text) => (hasFormat(text, name) ? [] : [problem]);
}

function checkLabel(text: string): readonly string[] {
  const problems = following(dnsLabel)(text);
  const hasOnlyDots = text.includes(".") && subdomain.pattern.test(text);
  return hasOnlyDots ? [...problems.slice(0, -1), "must not contain dots"] : problems;
}

function checkQualifiedName(text: string): readonly string[] {
  const slash = text.indexOf("/");
  const name = text.slice(slash + 1);
  if (name.includes("/")) {
    const rule = qualified.detail.replace("name part", "a valid label key");
    return [`${rule} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`];
  }
  const prefixProblems = slash < 0 ? [] : following(subdomain, "bytes")(text.slice(0, slash));
  return [
    ...prefixProblems.map((problem) => `prefix part ${problem}`),
    ...(name === "" ? ["name part must be non-empty"] : []),
    ...following(
      qualified,
      "bytes",
    )(name).map((problem) => (problem === qualified.detail ? problem : `name part ${problem}`)),
  ];
}

const checks = new Map<string, Format>([
  ["byte", schemaFormat("byte", "invalid base64")],
  ["date", schemaFormat("date", "invalid date")],
  ["datetime", schemaFormat("datetime", "invalid datetime")],
  ["dns1035Label", following(dns1035Label)],
  ["dns1035LabelPrefix", prefixOf(following(dns1035Label))],
  ["dns1123Label", checkLabel],
  ["dns1123LabelPrefix", prefixOf(checkLabel)],
  ["dns1123Subdomain", following(subdomain)],
  ["dns1123SubdomainPrefix", prefixOf(following(subdomain))],
  ["labelValue", following(labelValue, "bytes")],
  ["qualifiedName", checkQualifiedName],
  [
    "uri",
    (text) => (isUrl(text) ? [] : [`parse ${JSON.stringify(text)}: invalid URI for request`]),
  ],
  ["uuid", schemaFormat("uuid", "does not match the UUID format")],
]);

const formats = new OpaqueType<string>("kubernetes.NamedFormat", { identify: (name) => name });

export const formatFunctions: readonly CelFunc[] = [
  ...checks.keys().map((name) => celFunc(`format.${name}`, [], DYN, () => formats.wrap(name))),
  celFunc("format.named", [STRING], DYN, (name) =>
    optionalOf(checks.has(name) ? formats.wrap(name) : undefined),
  ),
  celMethod("validate", OPAQUE, [STRING], DYN, function (text) {
    const problems = checks.get(formats.unwrap(this))?.(text) ?? [];
    return optionalOf(problems.length === 0 ? undefined : problems);
  }),
];
