/** CORE-010 to CORE-015 and CORE-019: declared and denied capabilities. */

import { defaultCapabilities, formatReference } from "@engenho/sdk";
import {
  assert,
  assertEqual,
  assertRejects,
  assertResolves,
  expectedName,
  fail,
  rejection,
} from "../../checks/assertions.ts";
import { Fixtures, fixturesOf } from "../../checks/fixtures/fixtures.ts";
import {
  acceptsOtherKinds,
  namedKinds,
  preconditionsOf,
} from "../../checks/fixtures/kind-capabilities.ts";
import {
  largestManifest,
  largestTriedBody,
  limitedKinds,
  sizeLimitOf,
  tooLargeManifest,
} from "../../checks/fixtures/large-manifests.ts";
import { suiteFormats } from "../../checks/fixtures/suite-manifest.ts";
import { assertKept } from "../../checks/kept-fields.ts";
import { scenario, writeEveryFormat } from "../../checks/scenarios/index.ts";
import { referenceCalls, verbCalls } from "../../checks/verb-calls.ts";
import type { Context } from "../../stores/context.ts";
import { condition } from "../applicability.ts";
import { coreMust, inSection } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

export const capabilityRequirements: readonly Requirement[] = inSection("capabilities", [
  coreMust({
    id: "CORE-010",
    title:
      "`capabilities` declares every capability of contract 1 with a valid value and without contradictions, includes the verbs `apply`, `get`, `list` and `delete`, and does not change while the backend is open.",
    why: "Callers and this suite rely on the declared capabilities alone. A missing, contradictory or changing value misleads them.",
    fix: "Start from `defaultCapabilities`, override what differs, and build the object once in `open`.",
    check: capabilitiesAreValid,
  }),
  coreMust({
    id: "CORE-011",
    title:
      "A verb that is not in `capabilities.verbs`, or whose `snapshot` or `restore` capability is `none`, rejects with `unsupported` and names the verb and the backend. Every declared verb works.",
    why: "If a missing verb resolves without doing anything, the caller takes that for success.",
    fix: "Implement the verb, or remove it from the capabilities and reject it with `unsupported`.",
    check: undeclaredVerbsAreUnsupported,
  }),
  coreMust({
    id: "CORE-012",
    title:
      "`apply` and `get` accept every format in `capabilities.formats`. Every verb rejects any other format with `unsupported_format` and names the format.",
    why: "A declared format that is rejected breaks callers. A guessed format stores bodies that cannot be read back.",
    fix: "Make `formats` match the adapters that you pass, and reject other formats before reading the body.",
    check: formatsAreAsDeclared,
  }),
  coreMust({
    id: "CORE-013",
    title:
      "A body of exactly `capabilities.maxBodyBytes` is accepted and can be read back. One more byte is rejected with `too_large` and changes nothing.",
    why: "Callers size their writes by this number. A lower limit in the underlying system loses data later.",
    fix: "Set the Driver's `maxEnvelopeBytes` to what your system can hold in a row, message or value. The SDK derives `maxBodyBytes` from it. Without that limit, an envelope can be twice `maxBodyBytes` plus 64 KiB. Count bytes, not characters, and compare with `>`, not `>=`.",
    megabytes: 5,
    check: bodySizeIsLimited,
  }),
  coreMust({
    id: "CORE-014",
    title:
      "If `kinds` is `any` or has a `*` entry, the backend accepts any kind. Otherwise it accepts each listed kind and rejects others with `invalid_reference` and field `kind`.",
    why: "A resource cannot be managed if its kind is declared but rejected, or accepted but not listable.",
    fix: 'Declare `kinds: "any"` only if the system can store any string as a kind. Otherwise list the kinds and reject the rest.',
    check: kindsAreAsDeclared,
  }),
  coreMust({
    id: "CORE-015",
    title:
      "A write with an undeclared precondition is rejected with `unsupported` and changes nothing. A kind's `preconditions` override the backend's.",
    why: "If a precondition is ignored, two clients overwrite each other while both believe that they are protected.",
    fix: "Reject an `ifRevision` that you cannot enforce before you write anything.",
    appliesTo: condition(
      "the backend or one of its kinds lacks a precondition",
      ({ preconditions, kinds }) =>
        preconditions.length < 3 ||
        (kinds !== "any" && kinds.some((kind) => (kind.preconditions?.length ?? 3) < 3)),
    ),
    check: undeclaredPreconditionsAreUnsupported,
  }),
  coreMust({
    id: "CORE-019",
    title:
      'With `fidelity: "bytes"`, `get` returns exactly the bytes that were applied. With `"semantic"`, every applied field has an equal value.',
    why: "Comments, signatures and hashes depend on the exact bytes.",
    fix: 'Store the original body in addition to anything that you parse from it, or declare `fidelity: "semantic"`.',
    check: scenario(writeEveryFormat({ readBy: "reads" })),
  }),
]);

const allowed: Readonly<Record<string, readonly (string | number | boolean)[]>> = {
  contract: [1],
  durability: ["none", "process", "power-loss"],
  fidelity: ["bytes", "semantic"],
  snapshot: ["consistent", "per-kind", "none"],
  restore: ["atomic", "resumable", "none"],
  resume: [true, false],
  externalWrites: [true, false],
  sharing: ["private", "exclusive", "shared"],
  reads: ["linearizable", "read-your-writes"],
};
const knownVerbs = defaultCapabilities.verbs;

async function capabilitiesAreValid({ backend, capabilities }: Context): Promise<void> {
  for (const [capability, values] of Object.entries(allowed)) {
    const value: unknown = Reflect.get(capabilities, capability);
    assert(
      values.some((one) => one === value),
      `capabilities.${capability} is ${JSON.stringify(value)}, not one of ${values.join(", ")}`,
    );
  }
  const { verbs, preconditions, formats, maxBodyBytes, kinds, sharing, externalWrites } =
    capabilities;
  assertSubset("verbs", verbs, knownVerbs);
  assertSubset("preconditions", preconditions, ["create", "replace", "delete"]);
  assert(
    Array.isArray(formats) && formats.length > 0,
    "capabilities.formats is not a non-empty list",
  );
  assert(
    Number.isSafeInteger(maxBodyBytes) && maxBodyBytes > 0,
    "capabilities.maxBodyBytes is not a positive integer",
  );
  assert(
    kinds === "any" || (Array.isArray(kinds) && kinds.length > 0),
    'capabilities.kinds is neither "any" nor a list',
  );
  for (const verb of ["apply", "get", "list", "delete"] as const)
    assert(verbs.includes(verb), `capabilities.verbs lacks ${verb}, which every backend must have`);
  if (verbs.includes("snapshot") && capabilities.snapshot === "none")
    fail('capabilities.verbs includes snapshot, but capabilities.snapshot is "none"');
  if (verbs.includes("restore") && capabilities.restore === "none")
    fail('capabilities.verbs includes restore, but capabilities.restore is "none"');
  if (sharing === "shared" && !externalWrites)
    fail("a shared store has other writers, so externalWrites cannot be false");
  const before = JSON.stringify(capabilities);
  const { format, body } = fixturesOf(backend).manifest({ name: "any" });
  await backend.apply(format, body);
  assertEqual(JSON.stringify(backend.capabilities), before, "capabilities after a write");
}

function assertSubset(
  capability: string,
  values: readonly string[],
  known: readonly string[],
): void {
  assert(Array.isArray(values), `capabilities.${capability} is not a list`);
  const odd = values.filter((value) => !known.includes(value));
  assert(
    odd.length === 0,
    `capabilities.${capability} has "${odd[0]}", not one of ${known.join(", ")}`,
  );
}

async function undeclaredVerbsAreUnsupported({ backend, capabilities }: Context): Promise<void> {
  const { verbs, snapshot, restore } = capabilities;
  const denied = new Set(knownVerbs.filter((verb) => !verbs.includes(verb)));
  if (snapshot === "none") denied.add("snapshot");
  if (restore === "none") denied.add("restore");
  for (const { verb, call } of verbCalls(fixturesOf(backend).manifest({ name: "any" }))) {
    if (denied.has(verb)) {
      const what = `${verb}, which is not declared`;
      const expected = { outcome: "none", retryable: false, mentions: verb } as const;
      const error = await assertRejects(call(backend), "unsupported", what, expected);
      const { message } = error;
      assert(
        message.includes(backend.name) || message.includes(expectedName(error, backend)),
        `${what}: the message should name the backend "${backend.name}", but it is: ${message}`,
      );
    } else {
      const error = await rejection(call(backend));
      if (error !== undefined)
        fail(`${verb} is declared in the capabilities, but it rejected: ${String(error.value)}`);
    }
  }
}

async function formatsAreAsDeclared({ backend, capabilities }: Context): Promise<void> {
  const fixtures = fixturesOf(backend);
  for (const format of fixtures.formats) {
    const { ref, body } = fixtures.manifest({ name: `as-${format}`, format });
    await assertResolves(backend.apply(format, body), `apply as ${format}, which is declared,`);
    assertEqual((await backend.get(ref, format)).format, format, `format of a get as ${format}`);
  }
  for (const format of suiteFormats.filter((one) => !capabilities.formats.includes(one))) {
    const { body } = new Fixtures(capabilities).manifest({ name: `as-${format}`, format });
    await assertRejects(
      backend.apply(format, body),
      "unsupported_format",
      `apply as ${format}, which is not declared`,
      {
        mentions: format,
      },
    );
  }
  const unknown = fixtures.manifest({ name: "unknown" });
  for (const { verb, call } of verbCalls({ ...unknown, format: "x-unknown" })) {
    if (!["apply", "get", "list", "watch"].includes(verb) || !capabilities.verbs.includes(verb))
      continue;
    await assertRejects(call(backend), "unsupported_format", `${verb} in an unknown format`, {
      mentions: "x-unknown",
    });
  }
}

async function bodySizeIsLimited({ backend, capabilities, note }: Context): Promise<void> {
  const largest = largestManifest(backend);
  const { ref, format } = largest;
  const limit = sizeLimitOf(backend, ref);
  const what = `a body of maxBodyBytes as ${formatReference(ref)}`;
  await assertResolves(backend.apply(format, largest.body), `apply of ${what}`);
  const read = await assertResolves(backend.get(ref, format), `get of ${what}`);
  assertKept(capabilities, largest, read, `get of ${what}`);
  if (limit > largestTriedBody)
    return note(`tested a body of ${largestTriedBody} bytes only, not the limit of ${limit}`);
  const { body } = tooLargeManifest(backend);
  const refused = { outcome: "none", retryable: false } as const;
  await assertRejects(backend.apply(format, body), "too_large", `${what} plus one byte`, refused);
  const fixtures = fixturesOf(backend);
  for (const { ref: own, limit: most } of limitedKinds(backend))
    for (const as of fixtures.formats.filter((each) => fixtures.canSay(own.kind, each))) {
      const long = fixtures.manifestOf(own, { format: as, value: "a".repeat(most + 1) }).body;
      await assertRejects(
        backend.apply(as, long),
        "too_large",
        `apply of a ${own.kind} in ${as} that exceeds its kind's maxBodyBytes`,
      );
    }
  for (const as of ["json", "yaml"].filter((text) => fixtures.acceptsAnything(text))) {
    const wide = fixtures.manifestOf(ref, { format: as, value: "\u20ac".repeat(limit / 3) });
    await assertRejects(
      backend.apply(as, wide.body),
      "too_large",
      `apply of ${as} with more bytes, but fewer characters, than maxBodyBytes`,
    );
  }
  assertEqual(backend.resourceCount(), 1, "resourceCount after the rejected applies");
}

async function kindsAreAsDeclared({ backend, capabilities }: Context): Promise<void> {
  const fixtures = fixturesOf(backend);
  const { kinds } = capabilities;
  if (kinds === "any" || acceptsOtherKinds(kinds)) {
    const { ref, format, body } = fixtures.manifest({ kind: "NeverHeardOf", name: "one" });
    await assertResolves(
      backend.apply(format, body),
      "apply of an arbitrary kind, which the capabilities allow,",
    );
    assertEqual(
      (await backend.get(ref, format)).ref.kind,
      ref.kind,
      "kind of the applied resource",
    );
  }
  if (kinds === "any") return;
  for (const { kind, scope } of namedKinds(kinds).filter((domain) => fixtures.canWrite(domain))) {
    const { format, body } = fixtures.manifest({
      kind,
      name: "one",
      ...(scope === "cluster" ? { namespace: null } : {}),
    });
    await backend.apply(format, body);
  }
  if (acceptsOtherKinds(kinds)) return;
  const { format } = fixtures;
  const ref = fixtures.ref("one", "default", "NeverHeardOf");
  // HCL can only express the kind Job.
  if (format !== "hcl") {
    // A subject's `manifest` hook cannot write this kind, so use the suite's own manifest.
    const another = new Fixtures(capabilities).manifest({ kind: ref.kind, name: ref.name });
    const applying = backend.apply(another.format, another.body);
    await assertRejects(applying, "invalid_reference", "apply of an undeclared kind", {
      field: "kind",
    });
  }
  for (const { verb, call } of referenceCalls(ref, format))
    if (capabilities.verbs.includes(verb))
      await assertRejects(call(backend), "invalid_reference", `${verb} of an undeclared kind`, {
        field: "kind",
      });
}

async function undeclaredPreconditionsAreUnsupported({
  backend,
  capabilities,
}: Context): Promise<void> {
  const fixtures = fixturesOf(backend);
  const listed = capabilities.kinds === "any" ? [] : namedKinds(capabilities.kinds);
  const restricted = listed.filter(
    (each) => each.preconditions && each.scope !== "cluster" && fixtures.canWrite(each),
  );
  for (const kind of new Set([
    fixtures.kind,
    fixtures.otherKind,
    ...restricted.map((each) => each.kind),
  ])) {
    const { ref, format, body } = fixtures.manifest({ kind, name: "one" });
    const other = (name: string): Uint8Array => fixtures.manifest({ kind, name, value: 2 }).body;
    const { revision } = await backend.apply(format, body);
    const writes = {
      create: () => backend.apply(format, other("fresh"), { ifRevision: "absent" }),
      replace: () => backend.apply(format, other("one"), { ifRevision: revision }),
      delete: () => backend.delete(ref, { ifRevision: revision }),
    };
    for (const verb of ["create", "replace", "delete"] as const)
      if (!preconditionsOf(capabilities, kind).includes(verb))
        await assertRejects(
          writes[verb](),
          "unsupported",
          `a conditional ${verb} of a ${kind}, which is not declared`,
        );
    const { items } = await backend.list(kind, undefined, format);
    const revisions = items.map((item) => item.revision);
    assertEqual(revisions, [revision], "revisions after the rejected conditional writes");
  }
}
