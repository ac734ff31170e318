/** Compares the YAML reader with the Kubernetes reader on the same manifests. */

import { execFileSync } from "node:child_process";
import { kubernetesYaml, serverForTests } from "@engenho/testbed";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { BackendError } from "../../src/contract/index.ts";
import { DecimalNumber, type ManifestValue } from "../../src/adapters/index.ts";
import { bodyText } from "../../src/adapters/yaml/body-text.ts";
import { DocumentReader } from "../../src/adapters/yaml/document-reader.ts";
import { NodeBuilder } from "../../src/adapters/yaml/node-builder.ts";
import { writeYaml } from "../../src/adapters/yaml/write-yaml.ts";
import { decode, text as nastyText } from "./arbitrary-values.ts";
import { randomYaml } from "./random-yaml.ts";
import vectors from "../vectors/kubernetes-yaml.json" with { type: "json" };
import random from "../vectors/random-yaml.json" with { type: "json" };

interface Row {
  readonly about?: string;
  readonly yaml?: string;
  readonly base64?: string;
  readonly json?: string;
  readonly error?: string;
  readonly strictError?: string;
}
const rows: readonly Row[] = vectors.rows;

/** Inputs that we reject and Kubernetes accepts. docs/formats.md gives the reasons. */
const refusedOnPurpose: readonly string[] = [
  "!!binary /w==", // Not UTF-8: Kubernetes replaces it.
  '{1: a, "1": b}', // Both become one JSON key, and Kubernetes picks one at random.
];

const bodyOf = ({ yaml, base64 = "" }: Row): Uint8Array =>
  yaml === undefined ? Buffer.from(base64, "base64") : Buffer.from(yaml);

test.each(rows.map((row) => [row.about, JSON.stringify(row.yaml ?? row.base64), row] as const))(
  "%s: %s",
  (_about, _source, row) => {
    const isRefused = refusedOnPurpose.some((text) => row.yaml?.includes(text));
    // A duplicate key may be rejected, as in kubectl, or read as Kubernetes reads it.
    const mayBeRefused = isRefused || row.strictError !== undefined;
    const { json } = attempt(bodyOf(row));
    expect([row.json, ...(mayBeRefused ? [undefined] : [])]).toContain(json);
  },
);

/** The messages with which we may reject input that Kubernetes accepts. See docs/formats.md. */
const reasons: readonly string[] = [
  "unexpected content after the document",
  "expected --- to start a new document after ...",
  "duplicate key",
  "colliding keys",
  "the value does not match its tag",
];

/**
 * Further allowed differences, recognised by the source line because their message is not specific.
 */
const refusedLines: readonly RegExp[] = [
  /^%/, // To Kubernetes, a directive ends the document.
  /[!&]\S*[ \t]+[:!]|&[\w-]+[,\]}:?]/, // An anchor or a tag without its node.
];

/** Inputs that we accept and Kubernetes rejects. Refusing them now would break stored manifests. */
const takenHere: readonly RegExp[] = [
  /^(?:[\s\x85]|#.*)*\.\.\./, // `...` before any document.
  /!!float [\d_]{19}/,
  /!.*%[89a-fA-F]/, // A tag with an escaped byte that is not UTF-8.
  /^%TAG .*\S#/m,
  /([!&]).*\n(?:\s|#.*)*(?:[!&]\S* +)?\1/, // A node's second tag or anchor, on a later line.
];

/** Kubernetes reads `0b-10` as -2. It stays a string here, because a stored name may be like it. */
const signAfterPrefix = /0_*b_*[-+]_*[01]/;

function isKnownRefusal(refusal: string, yaml: string): boolean {
  const line = yaml.split(/\r\n|[\n\r\x85]/)[Number(/^line (\d+)/.exec(refusal)?.[1]) - 1] ?? "";
  return (
    reasons.some((reason) => refusal.includes(reason)) ||
    refusedLines.some((known) => known.test(line))
  );
}

test("random manifests are read as Kubernetes reads them, or refused for a known reason", () => {
  expect(faultsOf(random.rows)).toEqual([]);
});

const program = await serverForTests(kubernetesYaml);
const seed = Number(process.env["SEED"]);
const share = process.env["SOAK"] === "true" ? 1 : 0.1;

describe.skipIf(program === undefined)(
  `compared with the real Kubernetes reader, seed ${seed}`,
  () => {
    function readThere(texts: readonly string[]): Row[] {
      const options = {
        input: JSON.stringify(texts),
        encoding: "utf8",
        maxBuffer: Infinity,
      } as const;
      const read: Row[] = JSON.parse(execFileSync(program?.path ?? "", options));
      return texts.map((yaml, i) => ({ yaml, ...read[i] }));
    }

    test(`${100_000 * share} edited manifests are read alike, or refused for a known reason`, () => {
      const originals = [...rows, ...(random.rows as readonly Row[])].flatMap(({ yaml, json }) =>
        yaml !== undefined && json !== undefined && yaml.length < 2_000 ? [yaml] : [],
      );
      const read = readThere(randomYaml(originals, 100_000 * share, seed));
      expect(read.filter(({ json }) => json !== undefined).length).toBeGreaterThan(read.length / 3);
      expect(faultsOf(read).slice(0, 3)).toEqual([]);
    });

    test(`Kubernetes reads back ${40_000 * share} difficult strings that we wrote`, async () => {
      const values = (await fc.sample(nastyText, { numRuns: 40_000 * share, seed })).map(
        (text) =>
          new Map<string, ManifestValue>([
            ["list", [text, new Map([[text, text]])]],
            ["last", text],
          ]),
      );
      const read = readThere(values.map((value) => decode(writeYaml(value))));
      expect(read.filter(({ json }, i) => json !== goJson(values[i] ?? null)).slice(0, 3)).toEqual(
        [],
      );
    });
  },
);

function faultsOf(compared: readonly Row[]): readonly Row[] {
  return compared.flatMap((row) => {
    const { json, refusal = "" } = attempt(bodyOf(row));
    const isRight =
      json === row.json ||
      signAfterPrefix.test(row.yaml ?? "") ||
      // Kubernetes overlooks errors in a value that a repeated key replaces, or after the document.
      (json === undefined && row.strictError !== undefined) ||
      (json === undefined && isKnownRefusal(refusal, row.yaml ?? "")) ||
      ((row.error ?? row.strictError) !== undefined &&
        takenHere.some((known) => known.test(row.yaml ?? "")));
    return isRight ? [] : [{ ...row, read: json, refusal }];
  });
}

/** The first document as Go would serialize it, or the reason why it is rejected. */
function attempt(body: Uint8Array): { readonly json?: string; readonly refusal?: string } {
  try {
    const nodes = new NodeBuilder(bodyText(body));
    const reader = new DocumentReader(nodes);
    const value = reader.next() ?? null;
    return nodes.notFinite === undefined ? { json: goJson(value) } : {};
  } catch (error) {
    if (BackendError.is(error, "invalid_manifest")) return { refusal: error.reason };
    throw error;
  }
}

function goJson(value: ManifestValue): string {
  if (typeof value === "string") return goText(value);
  if (value instanceof DecimalNumber) return numberText(value.text);
  if (Array.isArray(value)) return `[${value.map(goJson).join(",")}]`;
  if (value === null || typeof value === "boolean") return String(value);
  const members = [...(value as ReadonlyMap<string, ManifestValue>)]
    .map(([key, member]) => [Buffer.from(key), `${goText(key)}:${goJson(member)}`] as const)
    .toSorted(([a], [b]) => Buffer.compare(a, b));
  return `{${members.map(([, text]) => text).join(",")}}`;
}

/** Go rounds anything but a 64-bit integer to a double, whereas we keep the digits. */
function numberText(text: string): string {
  const isInteger =
    /^-?\d+$/.test(text) && BigInt(text) < 2n ** 64n && BigInt(text) >= -(2n ** 63n);
  return isInteger || Object.is(Number(text), -0)
    ? text.replace("-0.0", "-0")
    : String(Number(text));
}

/** Go escapes characters that are special in HTML or JavaScript. */
const goText = (text: string): string =>
  JSON.stringify(text).replaceAll(
    /[<>&\u2028\u2029]/g,
    (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
