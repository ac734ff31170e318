/** CORE-030 to CORE-037: references. */

import * as fc from "fast-check";
import { assertEqual, assertReference, fail } from "../../checks/assertions.ts";
import { staysInside } from "../../checks/fixtures/stays-inside.ts";
import { weirdNames } from "../../checks/fixtures/weird-names.ts";
import {
  applyOrDelete,
  applySimilarReferences,
  deletePrefixNames,
  optional,
  scenario,
  verifyStored,
} from "../../checks/scenarios/index.ts";
import { unique } from "../../checks/scenarios/references.ts";
import { type Context, withOwnStores } from "../../stores/context.ts";
import { anyOf } from "../applicability.ts";
import { coreMust, inSection } from "../chapters.ts";
import { acceptsAnything, hasOwnManifests } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import { invalidReferencesAreRejected, traversalIsRejectedInApply } from "./invalid-references.ts";

export const referenceRequirements: readonly Requirement[] = inSection("references", [
  coreMust({
    id: "CORE-030",
    title:
      "Distinct well-formed names of up to 253 code points never collide. This includes names with slashes, percent signs, different case, combining marks, reserved words and control characters.",
    why: "Names come from users and other systems. If two names collide, one resource is lost.",
    fix: "Encode names reversibly before using them in paths, keys or queries. Encode the escape character too, and hash long names.",
    appliesTo: acceptsAnything("native"),
    cost: "basic",
    check: scenario(
      applySimilarReferences({ field: "name", count: weirdNames.length }),
      deletePrefixNames(),
      optional(verifyStored()),
    ),
  }),
  coreMust({
    id: "CORE-031",
    title:
      "Distinct well-formed namespaces of up to 253 code points never collide. `_cluster` is an ordinary namespace and does not mean cluster scope.",
    why: "If a namespace is confused with another one, or with no namespace, a resource becomes visible to the wrong tenant.",
    fix: "Store cluster-scoped resources under a key that no encoded namespace can produce.",
    appliesTo: acceptsAnything("native"),
    check: scenario(
      applySimilarReferences({ field: "namespace", count: weirdNames.length }),
      deletePrefixNames(),
    ),
  }),
  coreMust({
    id: "CORE-032",
    title:
      "Distinct well-formed kinds of up to 253 code points never collide. A kind that looks like an internal file, such as `_meta.json` or `_cluster`, is an ordinary kind.",
    why: "A kind named like one of the store's internal files or tables would overwrite it.",
    fix: "Keep internal data under names that no encoded kind can produce.",
    appliesTo: acceptsAnything("native"),
    check: scenario(
      applySimilarReferences({ field: "kind", count: weirdNames.length }),
      deletePrefixNames(),
    ),
  }),
  coreMust({
    id: "CORE-033",
    title: "Two different references never share a stored object.",
    why: "Two resources in one stored object silently overwrite each other.",
    fix: "Join the fields of a key with a separator that the encoding never produces. Check whether the system folds case or normalises Unicode.",
    appliesTo: acceptsAnything("native"),
    check: arbitraryReferences,
  }),
  coreMust({
    id: "CORE-034",
    title:
      '`apply` rejects a manifest whose kind, name or namespace has a `..` segment with `invalid_reference`, mentions "traversal" in the message, and writes nothing.',
    why: "An untrusted manifest with `..` in its name could be written outside the store.",
    fix: "Validate the reference after decoding the body and before building a path. The SDK's `checkReference` does this.",
    appliesTo: anyOf(acceptsAnything("json"), hasOwnManifests("json")),
    cost: "basic",
    check: withOwnStores(traversalIsRejectedInApply),
  }),
  coreMust({
    id: "CORE-035",
    title:
      "Every verb rejects a reference with an empty, overlong, ill-formed, traversing or NUL-containing field with `invalid_reference`, and names the field. No field leads a verb out of the store, even if it is an absolute path or a percent-encoded traversal.",
    why: "If only `apply` validates references, `get` and `delete` can read and remove data outside the store.",
    fix: "Call `checkReference` first in every verb that accepts a reference, kind or namespace. Encode or hash each field before you use it in a path, because a valid one may start with `/`.",
    check: withOwnStores(invalidReferencesAreRejected),
  }),
  coreMust({
    id: "CORE-036",
    title:
      "A manifest with an empty or null namespace has no namespace: the resource is cluster-scoped.",
    why: 'Templates write `namespace: ""` for cluster-scoped resources. Treating that as a name creates a second copy that no client finds.',
    fix: "Treat an empty or null namespace as missing.",
    appliesTo: acceptsAnything("json"),
    check: emptyNamespaceIsNone,
  }),
  coreMust({
    id: "CORE-037",
    title:
      "A manifest from an API group outside Kubernetes has the kind `Kind.group`, so equal kind names in different groups do not collide.",
    why: "An Ingress in one API group is unrelated to an Ingress in another, and must not replace it.",
    fix: "Get the kind from the SDK's `manifestReference`, not from the manifest's `kind` field alone.",
    appliesTo: acceptsAnything("json"),
    check: groupsAreKeptApart,
  }),
]);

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
  )
  .filter(staysInside);

async function arbitraryReferences(context: Context): Promise<void> {
  const reference = fc.record(
    { kind: field, name: field, namespace: field },
    { requiredKeys: ["kind", "name"], noNullPrototype: true },
  );
  const refs = unique(
    await fc.sample(reference, { seed: context.seed, numRuns: context.full ? 300 : 60 }),
  );
  return scenario(
    applyOrDelete({
      description: "apply resources with arbitrary references",
      refs,
      count: refs.length,
    }),
  )(context);
}

async function emptyNamespaceIsNone({ backend }: Context): Promise<void> {
  const kind = backend.capabilities.implicitNamespace === undefined ? "ConfigMap" : "Node";
  for (const [name, namespace] of Object.entries({ empty: "", null: null })) {
    const body = JSON.stringify({
      apiVersion: "v1",
      kind,
      metadata: { name, namespace },
    });
    const { ref } = await backend.apply("json", new TextEncoder().encode(body));
    assertReference(ref, { kind, name }, `a manifest whose namespace is ${name}`);
    await backend.get({ kind, name }, "json");
  }
}

async function groupsAreKeptApart({ backend }: Context): Promise<void> {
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
      fail(`a Service of ${apiVersion} should have the kind ${kind}, but has ${ref.kind}`);
  }
  assertEqual(
    backend.resourceCount(),
    3,
    "resourceCount with a Service in Kubernetes' own groups and in two other groups",
  );
}
