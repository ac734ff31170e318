/** CORE 070–079: list. */

import { encodeEnvelope, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { assertBytes, assertEqual, assertReference } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { applyAll, applyAtOnce, applySample } from "../../harness/apply-manifests.ts";
import { type Fixtures, fixturesOf, nativeManifest } from "../../harness/fixtures.ts";
import {
  formatsOf,
  keepsBytes,
  takesClusterScope,
  textFormatsOf,
} from "../../harness/kind-claims.ts";
import { suiteFormats } from "../../harness/suite-manifest.ts";
import { assertKept } from "../../harness/kept-fields.ts";
import {
  alike,
  climb,
  compare,
  fall,
  fill,
  mark,
  scripted,
  write,
} from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { coreMust } from "./must.ts";
import { bringsOwn, takesAnything } from "../takes-anything.ts";

export const listRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-070",
    title:
      "`list` with a namespace gives that namespace's resources of the kind; without one, those of every namespace and the cluster-scoped ones.",
    why: "A controller lists everything of a kind to know what to do, and tears down what the list lacks.",
    fix: "Without a namespace, include every namespace and the cluster-scoped resources; an SQL `namespace = NULL` matches nothing.",
    appliesTo: (...setup) => takesAnything(setup) || bringsOwn(setup),
    check: scripted(fill, mark),
  }),
  coreMust({
    id: "CORE-071",
    title:
      "`list` gives no other kind's and no other namespace's resources, however alike their names are.",
    why: "A prefix that matches more than it should shows one tenant's resources in another's list.",
    fix: "End the prefix with the separator, compare fields for equality, and mind `LIKE` with `_` and `%`.",
    appliesTo: (...setup) => takesAnything(setup, "native"),
    check: scripted([alike("kind"), 12], [alike("namespace"), 12]),
  }),
  coreMust({
    id: "CORE-072",
    title: "A list is ordered by namespace (none first), then name, each by its UTF-8 bytes.",
    why: "Lists are compared, paged and hashed across backends, which works only in one order.",
    fix: "Sort by UTF-8 bytes with the SDK's `compareReferences`; JavaScript's own order is that of UTF-16, and databases have collations.",
    appliesTo: (...setup) => takesAnything(setup, "native") || bringsOwn(setup),
    check: listIsOrdered,
  }),
  coreMust({
    id: "CORE-073",
    title: "Each item of a list has the reference, body, format and revision that `get` gives.",
    why: "A caller guards a write with the revision from a list, and compares a list's bodies with what `get` gave it.",
    fix: "Make the items by the same code that serves `get`.",
    check: listAgreesWithGet,
  }),
  coreMust({
    id: "CORE-074",
    title:
      "An item that has no rendering in the listed format comes in the format it is in, and says so; the others are not affected.",
    why: "One manifest that has no JSON must not hide the other hundred.",
    fix: "Catch what translation throws for each item, and give that one in its own format.",
    appliesTo: (...setup) => ["json", "yaml"].some((text) => takesAnything(setup, "native", text)),
    check: listIsLenient,
  }),
  coreMust({
    id: "CORE-075",
    title: "A kind or namespace without resources lists as nothing; that is no error.",
    why: "Callers list before anything is there, and an error then looks like an outage.",
    fix: "Return no items where the system says that the table, directory or prefix is missing.",
    check: scripted(compare, climb, fall, mark),
  }),
  coreMust({
    id: "CORE-076",
    title: "`resourceCount` is the number of resources of all kinds, after every write.",
    why: "Quotas and dashboards read the count, and a count that drifts never comes back.",
    fix: "Derive it from the mirror's size rather than adding and subtracting.",
    check: scripted(fill, compare, [write, 12]),
  }),
];

/** By UTF-16 units U+1F600 comes before U+FF5E, by UTF-8 bytes after it; "-" and "." come before "/". */
const oddTexts = [
  ...["-", ".", "0", "A", "Z", "_", "a", "a-", "a.", "aa", "b", "é", "\uff5e", "\u{1f600}"],
];

/** Some collations pass over hyphens, or sort digits behind letters. */
const plainTexts = ["a", "a-b", "a0", "aa", "b"];

async function listIsOrdered({ backend, capabilities }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const isOdd = fixtures.takesAnything();
  const [kind, format] = isOdd ? ["Sorted", "native"] : [fixtures.kind, fixtures.format];
  const texts = isOdd ? oddTexts : plainTexts;
  const scopes = takesClusterScope(capabilities, kind) ? [null] : [];
  const refs = [...scopes, ...texts].flatMap((namespace) =>
    texts.map((name) => fixtures.ref(name, namespace, kind)),
  );
  const shuffled = refs.toSorted((a, b) => (hash(a) < hash(b) ? -1 : 1));
  await applyAtOnce(
    backend,
    shuffled.map((ref) => (isOdd ? nativeManifest(ref) : fixtures.manifestOf(ref))),
  );
  const { items } = await backend.list(kind, undefined, format);
  assertEqual(
    items.map(({ ref }) => [ref.namespace ?? null, ref.name]),
    refs.map((ref) => [ref.namespace ?? null, ref.name]),
    "order of the list",
  );
  const within = await backend.list(kind, "a", format);
  assertEqual(
    within.items.map(({ ref }) => ref.name),
    texts,
    "order within one namespace",
  );
}

/** Any order that is not the one in question, the same in every run. */
function hash(ref: ResourceRef): number {
  let sum = 7;
  for (const c of `${ref.namespace}\0${ref.name}`)
    sum = (sum * 31 + (c.codePointAt(0) ?? 0)) % 65_521;
  return sum;
}

async function listAgreesWithGet({ backend, capabilities, samples }: CheckContext): Promise<void> {
  const kinds = new Set<string>();
  for (const sample of samples) {
    if (!capabilities.formats.includes(sample.format)) continue;
    kinds.add((await applySample(backend, sample)).ref.kind);
  }
  for (const kind of kinds) {
    const formats = formatsOf(capabilities, kind);
    for (const format of suiteFormats.filter((one) => formats.includes(one))) {
      for (const item of (await backend.list(kind, undefined, format)).items) {
        const read = await backend.get(item.ref, item.format);
        assertReference(read.ref, item.ref, "get of a listed item");
        assertBytes(
          item.body,
          read.body,
          `body of ${JSON.stringify(item.ref)} in a list as ${format}`,
        );
        assertEqual(
          item.revision,
          read.revision,
          `revision of ${JSON.stringify(item.ref)} in a list as ${format}`,
        );
      }
    }
  }
}

async function listIsLenient({ backend, capabilities }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const opaque = fixtures.ref("a-opaque");
  const infinite = `apiVersion: v1\nkind: ${fixtures.kind}\nmetadata: {name: b-infinite, namespace: default}\ndata: .inf\n`;
  const [asked = "json", other] = textFormatsOf(capabilities, fixtures.kind);
  await backend.apply("native", encodeEnvelope({ ref: opaque, payload: Uint8Array.of(200) }));
  if (other === "yaml") await backend.apply("yaml", new TextEncoder().encode(infinite));
  await applyAll(backend, [fixtures.manifest({ name: "c-plain" })]);
  const { items } = await backend.list(fixtures.kind, undefined, asked);
  assertEqual(
    items.map(({ format }) => format),
    ["native", ...(other === "yaml" ? ["yaml"] : []), asked],
    `formats of a list as ${asked}`,
  );
  if (other !== "yaml") return;
  if (keepsBytes(capabilities, fixtures.kind))
    assertBytes(
      items[1]?.body ?? new Uint8Array(0),
      new TextEncoder().encode(infinite),
      "an item in its own format",
    );
  if (capabilities.formats.includes("hcl")) await listKeepsJobs(backend, fixtures);
}

/** HCL has a translation neither from nor into any other format. */
async function listKeepsJobs(backend: StoreBackend, fixtures: Fixtures): Promise<void> {
  const jobs = (["hcl", "json"] as const).map((format) =>
    fixtures.manifest({ kind: "Job", name: `in-${format}`, format }),
  );
  await applyAll(backend, jobs);
  for (const format of ["hcl", "json"] as const) {
    const { items } = await backend.list("Job", undefined, format);
    for (const [index, { body, format: own }] of jobs.entries()) {
      const what = `a job applied as ${own} in a list as ${format}`;
      const item = items[index];
      assertEqual(item?.format, own, `format of ${what}`);
      if (item !== undefined) assertKept(backend.capabilities, { format: own, body }, item, what);
    }
  }
}
