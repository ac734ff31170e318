/** CORE-022 to CORE-024: the scope, default namespace and names that a kind declares. */

import {
  type Capabilities,
  decodeEnvelope,
  encodeSnapshot,
  formatReference,
  type KindDomain,
} from "@engenho/sdk";
import { assertEqual, assertReference, assertRejects, rejection } from "../../checks/assertions.ts";
import { Fixtures, fixturesOf, type Manifest } from "../../checks/fixtures/fixtures.ts";
import {
  acceptsName,
  domainOf,
  formatsOf,
  keepsBytes,
  maxBodyBytesOf,
  namedKinds,
} from "../../checks/fixtures/kind-capabilities.ts";
import { restores } from "../../checks/fixtures/snapshot-capabilities.ts";
import { snapshotEntry } from "../../checks/fixtures/snapshot-entry.ts";
import { verbCalls } from "../../checks/verb-calls.ts";
import type { Context } from "../../stores/context.ts";
import { nextTurn } from "../../stores/timing/next-turn.ts";
import { condition } from "../applicability.ts";
import { coreMust, inSection } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

export const kindRequirements: readonly Requirement[] = inSection("capabilities", [
  coreMust({
    id: "CORE-022",
    title:
      "A `cluster` kind rejects references with a namespace. A `namespaced` kind without a `defaultNamespace` rejects references without one. `apply`, `get` and `delete` fail with `invalid_reference` and field `namespace`, and write nothing.",
    why: "Clients use `scope` to locate a resource. They must not find it elsewhere, or find two copies.",
    fix: "Check every reference against the kind's `scope` first. `createBackend` does this from `kinds`.",
    appliesTo: condition(
      "a kind's `scope` is `cluster` or `namespaced`",
      (...setup) => restricted(setup[0], new Fixtures(...setup), misplaced).length > 0,
    ),
    check: scopesAreAsDeclared,
  }),
  coreMust({
    id: "CORE-023",
    title:
      "If a kind has a `defaultNamespace`, a reference without a namespace and one with that namespace identify the same resource in every verb.",
    why: "The system treats both references as one object. If the backend does not, `get` misses what `apply` wrote.",
    fix: "Fill in the `defaultNamespace` in every reference, including the ones that you return. `createBackend` does this from `kinds`.",
    appliesTo: condition(
      "a kind has a `defaultNamespace`",
      (...setup) => restricted(setup[0], new Fixtures(...setup), defaultNamespaceOf).length > 0,
    ),
    check: defaultNamespacesAreAsDeclared,
  }),
  coreMust({
    id: "CORE-024",
    title:
      "`apply`, `get` and `delete` reject a name that does not match the kind's `names` with `invalid_reference` and field `name`, and write nothing.",
    why: "Otherwise the system rejects the name later with its own error, or confuses it with another name.",
    fix: "Match the whole name against `names`, with the `u` flag, before writing. `createBackend` does this from `kinds`.",
    appliesTo: condition(
      "a kind's `names` rule out a name",
      (...setup) => restricted(setup[0], new Fixtures(...setup), disallowedName).length > 0,
    ),
    check: namesAreAsDeclared,
  }),
]);

/** The kinds that declare a restriction, each with the value to test. */
function restricted<T>(
  capabilities: Capabilities,
  fixtures: Fixtures,
  capability: (domain: KindDomain) => T | undefined,
): readonly { readonly kind: string; readonly declared: T }[] {
  if (capabilities.kinds === "any") return [];
  return namedKinds(capabilities.kinds)
    .filter((domain) => fixtures.canWrite(domain))
    .flatMap((domain) => {
      const declared = capability(domain);
      return declared === undefined ? [] : [{ kind: domain.kind, declared }];
    });
}

/** A namespace that the kind does not allow; null means no namespace. */
function misplaced({ scope, defaultNamespace }: KindDomain): string | null | undefined {
  if (scope === "cluster") return "default";
  return scope === "namespaced" && defaultNamespace === undefined ? null : undefined;
}

function defaultNamespaceOf({ defaultNamespace }: KindDomain): string | undefined {
  return defaultNamespace;
}

/** A well-formed name that the kind does not allow; undefined if it allows every candidate. */
function disallowedName(domain: KindDomain): string | undefined {
  const tried = ["Upper", "under_score", "a b", "a/b", "\u00fcml\u00e4ut", "-", "n".repeat(200)];
  return tried.find((name) => !acceptsName(domain, name));
}

async function scopesAreAsDeclared(context: Context): Promise<void> {
  const fixtures = fixturesOf(context.backend);
  for (const { kind, declared } of restricted(context.capabilities, fixtures, misplaced)) {
    const manifest = fixtures.manifest({ kind, name: "misplaced", namespace: declared });
    await assertRejected(context, manifest, "namespace");
  }
}

async function namesAreAsDeclared(context: Context): Promise<void> {
  const { capabilities } = context;
  const fixtures = fixturesOf(context.backend);
  for (const { kind, declared } of restricted(capabilities, fixtures, disallowedName)) {
    const isCluster = domainOf(capabilities.kinds, kind)?.scope === "cluster";
    const place = isCluster ? { namespace: null } : {};
    await assertRejected(context, fixtures.manifest({ kind, name: declared, ...place }), "name");
  }
}

/** Fails unless `apply`, `get`, `delete` and `restore` reject this reference because of `field`. */
async function assertRejected(
  { backend }: Context,
  { ref, format, body }: Manifest,
  field: string,
): Promise<void> {
  const what = `${formatReference(ref)}, which its kind does not allow`;
  const refused = { field, outcome: "none" } as const;
  for (const { verb, call } of verbCalls({ ref, format, body }))
    if (["apply", "get", "delete"].includes(verb))
      await assertRejects(call(backend), "invalid_reference", `${verb} of ${what}`, refused);
  const snapshot = encodeSnapshot([snapshotEntry({ ref, format, body })]);
  if (restores(backend.capabilities))
    await assertRejects(backend.restore(snapshot), "invalid_reference", `restore of ${what}`);
  assertEqual(backend.resourceCount(), 0, `resourceCount after a rejected apply of ${what}`);
}

async function defaultNamespacesAreAsDeclared({ backend, capabilities }: Context): Promise<void> {
  const fixtures = fixturesOf(backend);
  for (const { kind, declared: namespace } of restricted(
    capabilities,
    fixtures,
    defaultNamespaceOf,
  )) {
    const bare = fixtures.manifest({ kind, name: "placed", namespace: null });
    const full = fixtures.manifest({ kind, name: "placed", namespace, format: bare.format });
    const entries = [snapshotEntry(bare), snapshotEntry(full)] as const;
    if (restores(capabilities)) {
      const restoring = backend.restore(encodeSnapshot(entries));
      // A store that accepts any kind may keep both, because its resources can predate the default
      // namespace.
      const mayKeep =
        domainOf(capabilities.kinds, "*") !== undefined && !(await rejection(restoring));
      if (!mayKeep || (await backend.list(kind, undefined, bare.format)).items.length < 2)
        await assertRejects(
          restoring,
          "corrupt",
          `restore of a ${kind} without a namespace and in "${namespace}", which is the same resource twice because that is the kind's defaultNamespace`,
        );
      await backend.restore(encodeSnapshot([]));
    }
    if (keepsBytes(capabilities, kind) && formatsOf(capabilities, kind).includes("native")) {
      await backend.apply("native", entries[0].envelope);
      const kept = decodeEnvelope((await backend.get(full.ref, "native")).body);
      assertEqual(
        kept,
        { ...decodeEnvelope(entries[0].envelope), ref: full.ref },
        `the envelope of a ${kind} that was applied without its default namespace`,
      );
    }
    for (const [written, read] of [
      [bare, full],
      [full, bare],
    ] as const) {
      const how = `${formatReference(written.ref)}, whose kind has the default namespace ${namespace}`;
      await backend.apply(read.format, read.body);
      await backend.get(read.ref, read.format);
      const extra = "x".repeat(Math.min(70_000, maxBodyBytesOf(capabilities, kind) >> 3));
      const slow = fixtures.manifestOf(read.ref, { format: read.format, extra, value: 1 });
      const [, applied] = await Promise.all([
        backend.apply(slow.format, slow.body),
        backend.apply(written.format, written.body),
      ]);
      assertReference(applied.ref, full.ref, `apply of ${how}`);
      const got = await backend.get(read.ref, read.format);
      assertEqual(got.revision, applied.revision, `revision after two applies of ${how}`);
      assertReference(got.ref, full.ref, `get after apply of ${how}`);
      void rejection(backend.get(read.ref, read.format));
      const { revision } = await backend.apply(slow.format, slow.body);
      const next = await backend.get(read.ref, read.format);
      assertEqual(
        next.revision,
        revision,
        `revision after an apply concurrent with a get of ${how}`,
      );
      const { items } = await backend.list(kind, namespace, read.format);
      assertEqual(items.map(({ ref }) => ref.name).join(), "placed", `list after apply of ${how}`);
      await backend.get(written.ref, read.format);
      await backend.delete(read.ref);
      await nextTurn(); // some backends cache only while no write is in flight
      for (const { ref, format } of [written, read])
        await assertRejects(backend.get(ref, format), "not_found", `get of the deleted ${how}`);
      const left = (await backend.list(kind, namespace, read.format)).items.length;
      assertEqual(
        left + backend.resourceCount(),
        0,
        `listed and counted resources after the delete of ${how}`,
      );
    }
  }
}
