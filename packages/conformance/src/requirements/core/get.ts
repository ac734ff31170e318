/** CORE-060 to CORE-063: `get` and its format translations. */

import { k8sJson, k8sYaml } from "@engenho/sdk";
import { assertBytes, assertEqual, assertRejects, expectedName } from "../../checks/assertions.ts";
import { applyNamed, applySamples, assertSamples } from "../../checks/fixtures/apply-manifests.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { keepsBytes } from "../../checks/fixtures/kind-capabilities.ts";
import { assertKept } from "../../checks/kept-fields.ts";
import { scenario, writeEveryFormat } from "../../checks/scenarios/index.ts";
import type { Context } from "../../stores/context.ts";
import { anyOf } from "../applicability.ts";
import { coreMust, inSection } from "../chapters.ts";
import { acceptsAnything, hasOwnManifests } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import {
  assertSameValue,
  assertTrickyValue,
  misleadingTexts,
  trickyJson,
  trickyReference,
  trickyYaml,
} from "./tricky-manifests.ts";

const ref = trickyReference;

const encoder = new TextEncoder();

export const getRequirements: readonly Requirement[] = inSection("get", [
  coreMust({
    id: "CORE-060",
    title:
      "`get` and `delete` of a missing resource reject with `not_found`. The error includes the reference, the verb and the backend.",
    why: "Controllers create a resource on `not_found` and treat every other code as a fault.",
    fix: "Map only the system's own not-found result to `not_found`. A permission error or a timeout needs another code.",
    check: missingIsNotFound,
  }),
  coreMust({
    id: "CORE-061",
    title:
      "Every sample manifest can be applied and read back under its reference, with the same bytes (or the same fields, if `fidelity` is `semantic`).",
    why: "Storing real manifests and returning them is the basic job of a store.",
    fix: "Compare the sample named in the failure with what your system returns for it.",
    check: samplesAreReadBack,
  }),
  coreMust({
    id: "CORE-062",
    title:
      "`get` translates between YAML and JSON without loss. Integers above 2^53, long decimals, strings that look like numbers, key order and unusual keys are preserved.",
    why: "A rounded number, or a string that turns into a boolean, changes what gets deployed.",
    fix: "Use the SDK's `transcode`. `JSON.parse` rounds integers above 2^53, and Kubernetes reads an unquoted `on` as true.",
    appliesTo: anyOf(acceptsAnything("yaml", "json"), hasOwnManifests("yaml", "json")),
    check: translationIsLossless,
  }),
  coreMust({
    id: "CORE-063",
    title:
      "`get` returns a body only in the requested format. If the body cannot be translated, it rejects with `unsupported_format` and gives the reason.",
    why: "A caller parses the format that it requested, so any other format fails later and far from the cause.",
    fix: "Reject with `unsupported_format` when translation fails. Do not fall back to the stored body.",
    appliesTo: acceptsAnything("yaml", "json"),
    check: untranslatableIsUnsupported,
  }),
]);

async function samplesAreReadBack(context: Context): Promise<void> {
  const samples = await applySamples(context);
  if (samples.length === 0)
    context.notApplicable("the subject has no sample in a format of the backend");
  await assertSamples(context.backend, samples);
}

async function translationIsLossless({ backend, capabilities }: Context): Promise<void> {
  const fixtures = fixturesOf(backend);
  const pairs = [
    [k8sYaml, trickyYaml, k8sJson],
    [k8sJson, trickyJson, k8sYaml],
  ] as const;
  for (const [own, text, other] of pairs) {
    const what = `${own.format} read as ${other.format}`;
    if (fixtures.acceptsAnything()) {
      await backend.apply(own.format, encoder.encode(text));
      const translated = await backend.get(ref, other.format);
      assertEqual(translated.format, other.format, "format of the translation");
      // With semantic fidelity, the result may have additional fields.
      const expected = encoder.encode(other === k8sJson ? trickyJson : trickyYaml);
      if (keepsBytes(capabilities, ref.kind)) assertTrickyValue(other, translated.body, what);
      else assertKept(capabilities, { format: other.format, body: expected }, translated, what);
      continue;
    }
    const kind = fixtures.kindIn("yaml", "json") ?? fixtures.kind;
    for (const value of misleadingTexts) {
      const manifest = fixtures.manifest({ name: "tricky", kind, value, format: own.format });
      await backend.apply(own.format, manifest.body);
      const translated = await backend.get(manifest.ref, other.format);
      assertEqual(translated.format, other.format, "format of the translation");
      assertEqual(fixtures.valueOf(translated), value, `the text ${value} in ${what}`);
      if (keepsBytes(capabilities, kind))
        assertSameValue([other, translated.body], [own, manifest.body], what);
    }
  }
}

async function untranslatableIsUnsupported(context: Context): Promise<void> {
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
  await scenario(writeEveryFormat({ readBy: "reads" }))(context);
}

async function missingIsNotFound({ backend }: Context): Promise<void> {
  const fixtures = fixturesOf(backend);
  const { format } = await applyNamed(backend, "there");
  for (const missing of [fixtures.ref("missing"), fixtures.ref("there", "elsewhere")])
    for (const verb of ["get", "delete"] as const) {
      const call = verb === "get" ? backend.get(missing, format) : backend.delete(missing);
      const what = `${verb} of a missing resource`;
      const error = await assertRejects(call, "not_found", what, { outcome: "none", ref: missing });
      const expected = [verb, expectedName(error, backend)];
      assertEqual([error.verb, error.backend], expected, `${what}: verb and backend`);
    }
  assertEqual(backend.resourceCount(), 1, "resourceCount afterwards");
}
