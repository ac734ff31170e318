/** CORE 030–039: references. */

import fc from "fast-check";
import { assertEqual, assertReference, assertRejects, fail } from "../../checkers/assertions.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { alike, prune, scripted, toggle } from "../../scenarios/index.ts";
import { unique } from "../../scenarios/references.ts";
import { referenceCalls } from "../../checkers/verb-calls.ts";
import { coreMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { invalidFields } from "../../fixtures/weird-names.ts";
import { bringsOwn, takesAnything } from "../takes-anything.ts";

export const referenceRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-030",
    title:
      "Every well-formed name of at most 253 code points is a name of its own: slashes, percent signs, letter case, combining marks, reserved words and control characters included.",
    why: "Names come from other systems and from users; one that is lost, or read back as another, is a resource that is lost.",
    fix: "Encode names reversibly before they become paths, keys or parts of a query, encode the escape character too, and give long ones a hash.",
    appliesTo: (...setup) => takesAnything(setup, "native"),
    check: scripted([alike("name"), 100], prune),
  }),
  coreMust({
    id: "CORE-031",
    title:
      "So is every such namespace; `_cluster` is a namespace like any other and not the place of cluster-scoped resources.",
    why: "A namespace that is read as another one, or as none, moves a resource into somebody else's reach.",
    fix: "Give resources without a namespace a place that no encoded namespace can have.",
    appliesTo: (...setup) => takesAnything(setup, "native"),
    check: scripted([alike("namespace"), 100], prune),
  }),
  coreMust({
    id: "CORE-032",
    title:
      "So is every such kind; a kind that looks like a file of the store's own (`_meta.json`, `_cluster`) is a kind like any other.",
    why: "A kind that is named like a file or table of the store's own would overwrite it.",
    fix: "Keep what is the store's own where no encoded kind can be.",
    appliesTo: (...setup) => takesAnything(setup, "native"),
    check: scripted([alike("kind"), 100], prune),
  }),
  coreMust({
    id: "CORE-033",
    title: "Two different references never share a stored object, however they are made.",
    why: "Two resources in one stored object overwrite each other, and nobody is told.",
    fix: "Join the fields of a key with a separator that the encoding never makes, and mind systems that fold case or normalise Unicode.",
    appliesTo: (...setup) => takesAnything(setup, "native"),
    check: arbitraryReferences,
  }),
  coreMust({
    id: "CORE-034",
    title:
      '`apply` refuses a manifest whose kind, name or namespace has a `..` segment with `invalid_reference`, says "traversal", and leaves nothing behind.',
    why: "A manifest from outside with `..` in its name would be written outside the store.",
    fix: "Check the reference after the body is decoded and before a path is made from it; `checkReference` of the SDK does.",
    appliesTo: (...setup) => takesAnything(setup, "json") || bringsOwn(setup, "json"),
    check: traversalIsRefusedInApply,
  }),
  coreMust({
    id: "CORE-035",
    title:
      "Every verb that takes a reference refuses one with an empty, overlong, ill-formed or traversing field, or NUL in it, with `invalid_reference`, naming the field.",
    why: "A check in `apply` alone leaves `get` and `delete` as ways to read and remove what lies outside the store.",
    fix: "Call `checkReference` first in every verb that takes a reference or a part of one.",
    check: invalidReferencesAreRefused,
  }),
  coreMust({
    id: "CORE-036",
    title:
      "An empty or null namespace in a manifest is no namespace: the resource is cluster-scoped.",
    why: 'Templates write `namespace: ""` for cluster-scoped resources; taken as a name it makes a second copy that nobody finds.',
    fix: "Read a namespace that is empty or null as a missing one.",
    appliesTo: (...setup) => takesAnything(setup, "json"),
    check: emptyNamespaceIsNone,
  }),
  coreMust({
    id: "CORE-037",
    title:
      "A manifest of an API group that is not Kubernetes' own has `Kind.group` as its kind, so that resources of the same kind in two groups never overwrite each other.",
    why: "The Ingress of one API group and that of another are different things, and one would replace the other.",
    fix: "Take the kind from the SDK's `manifestReference` rather than from the manifest's `kind` alone.",
    appliesTo: (...setup) => takesAnything(setup, "json"),
    check: groupsAreKeptApart,
  }),
];

const field = fc
  .oneof(
    fc.string({ unit: "grapheme", minLength: 1, maxLength: 20 }),
    fc.string({
      unit: fc.constantFrom("a", "A", "/", "%", "2", "F", ".", "_", ":", "\\", "-"),
      minLength: 1,
      maxLength: 8,
    }),
  )
  .filter(
    (text) => !text.split(/[/\\]/).includes("..") && !text.includes("\0") && text.isWellFormed(),
  );
function arbitraryReferences(context: CheckContext): Promise<void> {
  const reference = fc.record(
    { kind: field, name: field, namespace: field },
    { requiredKeys: ["kind", "name"], noNullPrototype: true },
  );
  const refs = unique(
    fc.sample(reference, { seed: context.seed, numRuns: context.full ? 300 : 60 }),
  );
  return scripted([toggle("apply resources with arbitrary references", refs), refs.length])(
    context,
  );
}

async function traversalIsRefusedInApply({ backend }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const traversals = invalidFields.filter(({ isTraversal }) => isTraversal === true);
  // A subject has manifests of its own kinds only.
  const parts = [...(fixtures.isBrought ? [] : ["kind"]), "name", "namespace"];
  for (const part of parts) {
    for (const { value } of traversals) {
      const ref = { ...fixtures.ref("harmless"), [part]: value };
      const what = `apply with ${part} ${JSON.stringify(value)}`;
      const expected = { field: part, mentions: "traversal", outcome: "none" } as const;
      await assertRejects(
        backend.apply("json", fixtures.manifestOf(ref, { format: "json" }).body),
        "invalid_reference",
        what,
        expected,
      );
    }
  }
  assertEqual(backend.resourceCount(), 0, "resources after refused applies");
  assertEqual(
    (await backend.list(fixtures.kind, undefined, "json")).items,
    [],
    "list after refused applies",
  );
}

async function invalidReferencesAreRefused({ backend, capabilities }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  // What a careless key makes of an empty namespace or of a lone surrogate is there, and was read.
  for (const namespace of fixtures.takesAnything() ? [null, "\ufffd"] : []) {
    const { ref, format, body } = fixtures.manifest({ name: "harmless", namespace });
    await backend.apply(format, body);
    await Promise.all([backend.get(ref, format), backend.list(ref.kind, ref.namespace, format)]);
  }
  for (const part of ["kind", "name", "namespace"] as const) {
    for (const { value, wrong } of invalidFields) {
      for (const { verb, call } of referenceCalls(
        { ...fixtures.ref("harmless"), [part]: value },
        fixtures.format,
      )) {
        if (!capabilities.verbs.includes(verb)) continue;
        if (part === "name" && (verb === "list" || verb === "watch")) continue;
        await assertRejects(
          call(backend),
          "invalid_reference",
          `${verb} with ${wrong} as ${part}`,
          { field: part, outcome: "none" },
        );
      }
    }
  }
}

async function emptyNamespaceIsNone({ backend }: CheckContext): Promise<void> {
  for (const [name, namespace] of Object.entries({ empty: "", null: null })) {
    const body = JSON.stringify({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name, namespace },
    });
    const { ref } = await backend.apply("json", new TextEncoder().encode(body));
    assertReference(ref, { kind: "ConfigMap", name }, `a manifest whose namespace is ${name}`);
    await backend.get({ kind: "ConfigMap", name }, "json");
  }
}

async function groupsAreKeptApart({ backend }: CheckContext): Promise<void> {
  const expected: readonly (readonly [apiVersion: string, kind: string])[] = [
    ["v1", "Service"],
    ["serving.knative.dev/v1", "Service.serving.knative.dev"],
    ["example.com/v1", "Service.example.com"],
    ["networking.k8s.io/v1", "Service"],
    ["apps/v1", "Service"],
  ];
  for (const [apiVersion, kind] of expected) {
    const body = JSON.stringify({
      apiVersion,
      kind: "Service",
      metadata: { name: "web", namespace: "default" },
    });
    const { ref } = await backend.apply("json", new TextEncoder().encode(body));
    if (ref.kind !== kind)
      fail(`a Service of ${apiVersion} should have the kind ${kind}, it has ${ref.kind}`);
  }
  assertEqual(backend.resourceCount(), 3, "Services of the core and of two other groups");
}
