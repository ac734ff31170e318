/**
 * Translations into JSON or YAML escape every character of strings and keys, and YAML is in flow
 * style.
 *
 * Why this is correct: a translation must have an equal value. Its formatting is not specified.
 */

import { defineSubject } from "@engenho/conformance";
import {
  createInMemoryBackend,
  type FormatAdapter,
  k8sJson,
  k8sYaml,
  type ManifestValue,
  readYaml,
  writeJson,
  writeYaml,
} from "@engenho/sdk";

/** JSON in which every character of a string is escaped. */
function escaped(value: ManifestValue, escape: (character: string) => string): string {
  const json = new TextDecoder().decode(writeJson(value));
  return json.replaceAll(/"(?:[^"\\]|\\.)*"/g, (text) => {
    const characters = [...(JSON.parse(text) as string)];
    return `"${characters.map(escape).join("")}"`;
  });
}

function hex(code: number | undefined, digits: number): string {
  return (code ?? 0).toString(16).padStart(digits, "0");
}

/** JSON has escapes of UTF-16 units. */
const json: FormatAdapter = {
  ...k8sJson,
  print: (value) => {
    const units = (text: string): string[] =>
      Array.from({ length: text.length }, (_, at) => `\\u${hex(text.charCodeAt(at), 4)}`);
    return new TextEncoder().encode(escaped(value, (character) => units(character).join("")));
  },
};

/** YAML has escapes of code points, and no key of more than 1,024 characters on one line. */
const yaml: FormatAdapter = {
  ...k8sYaml,
  print: (value) => {
    const flow = escaped(value, (character) => `\\U${hex(character.codePointAt(0), 8)}`);
    const body = new TextEncoder().encode(flow);
    try {
      if (String(writeJson(readYaml(body))) === String(writeJson(value))) return body;
    } catch {}
    return writeYaml(value);
  },
};

export default defineSubject({
  name: "translations in escapes",
  // A translation has up to ten times the bytes.
  open: () =>
    createInMemoryBackend({ adapters: [json, yaml], capabilities: { maxBodyBytes: 65_536 } }),
});
