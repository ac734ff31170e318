/** CORE 060–063: get, and the formats it translates between. */

import { k8sJson, k8sYaml } from "@engenho/sdk";
import { applyNamed, applySamples, assertSamples } from "../../fixtures/apply-manifests.ts";
import { assertBytes, assertEqual, assertRejects } from "../../checkers/assertions.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { keepsBytes } from "../../fixtures/kind-claims.ts";
import { assertKept } from "../../checkers/kept-fields.ts";
import { everyFormat, scripted } from "../../scenarios/index.ts";
import { coreMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import {
  assertSaysSame,
  assertSaysTricky,
  misleadingTexts,
  trickyJson,
  trickyReference,
  trickyYaml,
} from "./tricky-manifests.ts";
import { bringsOwn, takesAnything } from "../takes-anything.ts";

const ref = trickyReference;

const encoder = new TextEncoder();

export const getRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-060",
    title:
      "`get` and `delete` of a resource that is not there are `not_found`; the error carries the reference, the verb and the backend.",
    why: 'Controllers take `not_found` for "create it", and any other code for trouble.',
    fix: 'Map only the system\'s own "not there" to `not_found`; a refused permission or a timeout is something else.',
    check: missingIsNotFound,
  }),
  coreMust({
    id: "CORE-061",
    title:
      "Every sample manifest, applied, is read back under its reference with its bytes as they were (every field, if `fidelity` is `semantic`).",
    why: "This is the least that a store is for: manifests as people write them come back.",
    fix: "Compare the sample that the message names with what your system returns for it.",
    check: async (context) => assertSamples(context.backend, await applySamples(context)),
  }),
  coreMust({
    id: "CORE-062",
    title:
      "`get` in another format translates between YAML and JSON and loses nothing: integers above 2^53, long decimals, text that looks like a number, order and unusual keys survive.",
    why: "A number that is rounded or a text that turns into a boolean on its way changes what runs.",
    fix: "Use the SDK's `transcode`; `JSON.parse` rounds integers above 2^53, and Kubernetes reads `on` without quotes as true.",
    appliesTo: (...setup) =>
      takesAnything(setup, "yaml", "json") || bringsOwn(setup, "yaml", "json"),
    check: translationIsLossless,
  }),
  coreMust({
    id: "CORE-063",
    title:
      "`get` never returns a body in a format other than the one asked for: what the other format cannot say is `unsupported_format`, with the reason.",
    why: "A caller parses what it asked for, and fails far away on anything else.",
    fix: "Reject with `unsupported_format` and the reason where there is no translation; do not return the stored body.",
    appliesTo: (...setup) => takesAnything(setup, "yaml", "json"),
    check: untranslatableIsUnsupported,
  }),
];

async function translationIsLossless({ backend, capabilities }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const pairs = [
    [k8sYaml, trickyYaml, k8sJson],
    [k8sJson, trickyJson, k8sYaml],
  ] as const;
  for (const [own, text, other] of pairs) {
    const what = `${own.format} read as ${other.format}`;
    if (fixtures.takesAnything()) {
      await backend.apply(own.format, encoder.encode(text));
      const translated = await backend.get(ref, other.format);
      assertEqual(translated.format, other.format, "format of the translation");
      // A live object has fields of its own besides.
      const expected = encoder.encode(other === k8sJson ? trickyJson : trickyYaml);
      if (keepsBytes(capabilities, ref.kind)) assertSaysTricky(other, translated.body, what);
      else assertKept(capabilities, { format: other.format, body: expected }, translated, what);
      continue;
    }
    const kind = fixtures.kindIn("yaml", "json") ?? fixtures.kind;
    for (const value of misleadingTexts) {
      const manifest = fixtures.manifest({ name: "told", kind, value, format: own.format });
      await backend.apply(own.format, manifest.body);
      const translated = await backend.get(manifest.ref, other.format);
      assertEqual(translated.format, other.format, "format of the translation");
      assertEqual(fixtures.valueOf(translated), value, `the text ${value} in ${what}`);
      if (keepsBytes(capabilities, kind))
        assertSaysSame([other, translated.body], [own, manifest.body], what);
    }
  }
}

async function untranslatableIsUnsupported(context: CheckContext): Promise<void> {
  const { backend, capabilities } = context;
  for (const [name, value] of Object.entries({ infinity: ".inf", nan: ".nan" })) {
    const body = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: default}\ndata: ${value}\n`;
    const { ref: applied } = await backend.apply("yaml", encoder.encode(body));
    const what = `get as json of a YAML with ${value}`;
    const getting = backend.get(applied, "json");
    await assertRejects(getting, "unsupported_format", what, { outcome: "none" });
    const read = await backend.get(applied, "yaml");
    if (keepsBytes(capabilities, applied.kind))
      assertBytes(read.body, encoder.encode(body), "get in the applied format");
  }
  await scripted(everyFormat("reads"))(context);
}

async function missingIsNotFound({ backend }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const { format } = await applyNamed(backend, "there");
  for (const missing of [fixtures.ref("missing"), fixtures.ref("there", "elsewhere")])
    for (const verb of ["get", "delete"] as const) {
      const call = verb === "get" ? backend.get(missing, format) : backend.delete(missing);
      const what = `${verb} of what is not there`;
      const error = await assertRejects(call, "not_found", what, { outcome: "none", ref: missing });
      assertEqual([error.verb, error.backend], [verb, backend.name], `${what}: verb and backend`);
    }
  assertEqual(backend.resourceCount(), 1, "resources afterwards");
}
