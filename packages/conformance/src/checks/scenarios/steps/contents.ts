/**
 * Steps that vary what is written: similar names, bodies at block boundaries, and strings that
 * formats mishandle.
 */

import { BackendError, referenceKey, type ResourceRef } from "@engenho/sdk";
import { rejection } from "../../assertions.ts";
import { maxBodyBytesOf } from "../../fixtures/kind-capabilities.ts";
import { snapshots } from "../../fixtures/snapshot-capabilities.ts";
import { weirdNames } from "../../fixtures/weird-names.ts";
import { describeEntry, type Entry, neighbours, trickyString, words } from "../bodies.ts";
import { withRevision } from "../conditions.ts";
import { needs } from "../needs.ts";
import { plural } from "../plural.ts";
import { describeReference, longestRefs } from "../references.ts";
import { assertCrashImage } from "../states.ts";
import { runStep, sizedStep, type Step, step } from "../step.ts";
import { verifyGet, verifyGets, verifyList, verifyLists, verifySnapshot } from "../verify.ts";
import { reopenAndVerify } from "./crashes.ts";
import { reopen } from "./reopening.ts";

/** Usual sizes of buffers, pages and columns, where a body may be cut off or split. */
const likelySizeLimits = [256, 1_024, 4_096, 8_192, 16_384, 32_768, 65_536, 262_144];

/** At seven bytes each, these pass all of those limits, so that a split can hit a character. */
const multiBytePairs = 42_000;

/** Above 64 KiB, because a backend may share the storage only of large, equal bodies. */
const duplicateLength = 70_000;

/**
 * Applies, lists and watches resources that differ in one field only, in ways that paths, patterns
 * or collations confuse.
 */
export function applySimilarReferences({
  field,
  count = 1,
}: {
  readonly field: keyof ResourceRef;
  readonly count?: number;
}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    const { bodies, watches } = scenario;
    // Some collations ignore hyphens, or sort digits after letters.
    const plain = ["b", "a0", "aa", "a", "a-b"];
    if (!bodies.acceptsAnyReference) {
      if (field !== "name") return scenario.skipStep(needs.anyReference);
      const refs = plain.map((name) => ({ ...scenario.population.places[0], name }));
      scenario.record(`apply resources named ${plain.join(", ")}`);
      return await scenario.writeAll(scenario.plan(random, refs));
    }
    const base = { kind: "ConfigMap", namespace: "n", name: "x" };
    const refs = weirdNames.slice(0, size).map((text) => ({ ...base, [field]: text }));
    scenario.record(
      `apply, list and watch ${plural(refs.length, "resource")} with similar ${field}s`,
    );
    scenario.similarReferences.push(...refs);
    const places = field === "name" ? [base] : refs;
    const format = bodies.fullestFormat(base.kind);
    const watched = watches.readers.length > 0 ? places.slice(0, 8) : [];
    const watch = (): Promise<unknown> =>
      Promise.all(watched.map((place) => watches.open({ ...place, format })));
    await watch();
    await watches.settle();
    if (scenario.isStress) await verifyGets(scenario, refs);
    await scenario.writeAll(
      refs.map((ref) => ({ ref, entry: bodies.fresh(random, ref, "native") })),
    );
    await verifyLists(scenario, places, format);
    await verifyGets(scenario, refs);
    await watch();
    await watches.settle();
  });
}

/**
 * Concurrently reads scopes whose kind and namespace join to the same key. A store may share
 * results or streams by such a key.
 */
export function readCollidingScopes(): Step {
  return step(async (scenario, random) => {
    if (!scenario.bodies.acceptsAnyReference) return scenario.skipStep(needs.anyReference);
    const refs: readonly ResourceRef[] = [
      { kind: "A", name: "x" },
      ...["*", "all", "undefined", "null"].map((namespace) => ({
        kind: "A",
        namespace,
        name: "x",
      })),
      ...[..."/:| "].flatMap((mark) => [
        { kind: `A${mark}b`, namespace: "c", name: "x" },
        { kind: "A", namespace: `b${mark}c`, name: "x" },
      ]),
    ];
    scenario.record(
      `watch, apply, then concurrently get and list ${refs.map(describeReference).join(", ")}`,
    );
    for (const { kind, namespace } of scenario.canWatch ? refs : [])
      await (await scenario.watches.open({ kind, namespace, format: "native" })).settle();
    await scenario.writeAll(
      refs.map((ref) => ({ ref, entry: scenario.bodies.fresh(random, ref, "native") })),
    );
    await Promise.all(
      refs.flatMap((ref) => [
        verifyGet(scenario, ref, "native"),
        verifyList(scenario, ref.kind, ref.namespace, "native"),
      ]),
    );
    await scenario.watches.settle();
  });
}

/** Applies each of the first `count` references, or deletes it if it exists. */
export function applyOrDelete({
  description,
  refs,
  count = 1,
}: {
  readonly description: string;
  readonly refs: readonly ResourceRef[];
  readonly count?: number;
}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!scenario.bodies.acceptsAnyReference) return scenario.skipStep(needs.anyReference);
    scenario.similarReferences.push(...refs);
    scenario.record(description);
    const entryOf = (ref: ResourceRef) =>
      scenario.model.present.has(referenceKey(ref))
        ? undefined
        : scenario.bodies.fresh(random, ref, "native");
    await scenario.writeAll(refs.slice(0, size).map((ref) => ({ ref, entry: entryOf(ref) })));
  });
}

/**
 * Writes a resource in each format and reads it in each format: with `get` and `list`, or with
 * watches.
 */
export function writeEveryFormat({ readBy }: { readonly readBy: "reads" | "watches" }): Step {
  return step(async (scenario, random) => {
    const { bodies, watches } = scenario;
    scenario.record(
      `apply, replace and delete a resource in each format, and check ${readBy} in each format`,
    );
    for (const kind of bodies.kinds()) {
      const formats = bodies.formats(kind);
      const place = { kind, namespace: "formats" };
      for (const round of [1, 2]) {
        const entries = formats.map((as, i) =>
          bodies.fresh(random, { ...place, name: `in-${i}` }, as),
        );
        if (bodies.acceptsAnyText)
          entries.push({
            ...bodies.document({ ...place, name: "in-1-infinite" }, "yaml", `[${round}, .inf]`),
            isUntranslatable: true,
          });
        for (const entry of entries) await scenario.apply(entry);
        for (const format of formats)
          if (readBy === "reads")
            for (const { ref } of entries)
              await Promise.all([
                verifyGet(scenario, ref, format),
                verifyList(scenario, kind, undefined, format),
              ]);
          else if (round === 1 && scenario.canWatch)
            await (await watches.open({ ...place, format })).settle();
      }
      await scenario.delete({ ...place, name: "in-0" });
    }
  });
}

/**
 * Deletes the resources whose fields are prefixes of other references, or patterns that match them.
 */
export function deletePrefixNames(): Step {
  return step(async (scenario) => {
    const refs = scenario.model
      .refs()
      .filter((ref) => Object.values(ref).some((text) => /^(?:a[%*]?|a_b|web|1|e)$/.test(text)));
    scenario.record(
      `delete resources whose names are prefixes of others, or patterns that match others: ${refs.map(describeReference).join(", ")}`,
    );
    for (const ref of refs) await scenario.delete(ref);
  });
}

/** Applies up to eight references that have the maximum length in every field. */
export function applyLongestReferences({ count }: { readonly count: number }): Step {
  return applyOrDelete({
    description: "apply resources with 253 characters in kind, namespace and name",
    refs: longestRefs,
    count,
  });
}

/**
 * Writes one name in every kind and namespace. Neither a precondition nor a write may affect the
 * other resources.
 */
export function writeSameNameEverywhere(): Step {
  return step(async (scenario, random) => {
    const refs = scenario.population.places.map((place) => ({ ...place, name: "same" }));
    scenario.record(
      `create, replace and delete "same" in ${refs.length} kind and namespace combinations, with and without preconditions`,
    );
    const revisionOf = (ref: ResourceRef) =>
      scenario.model.present.get(referenceKey(ref))?.revision;
    for (const verb of ["create", "replace", "delete"] as const)
      for (const ref of random.some(refs, refs.length)) {
        const write = {
          ref,
          entry: verb === "delete" ? undefined : scenario.bodies.fresh(random, ref),
        };
        const [own, other] = [revisionOf(ref), revisionOf(random.pick(refs))];
        if (scenario.supports("create", ref) && verb === "replace")
          await scenario.write(write, withRevision("absent", false, ' with ifRevision "absent"'));
        if (
          scenario.supports(verb === "create" ? "replace" : verb, ref) &&
          other !== undefined &&
          other !== own
        )
          await scenario.write(
            write,
            withRevision(
              other,
              false,
              " with the revision of another resource of the same name as ifRevision",
            ),
          );
        const condition = withRevision(
          own ?? "absent",
          true,
          ` with ifRevision "${own ?? "absent"}"`,
        );
        await scenario.write(write, scenario.supports(verb, ref) ? condition : undefined);
        await verifyList(scenario, ref.kind, undefined, scenario.format(random, ref.kind));
      }
  });
}

/**
 * Applies bodies of up to `maxKiB`: payloads and envelopes that fill a block exactly, and
 * characters that span two blocks.
 */
export function applyManySizes({ maxKiB = 1 }: { readonly maxKiB?: number } = {}): Step {
  return sizedStep(maxKiB, async (scenario, random, size) => {
    const { bodies } = scenario;
    const place = scenario.population.places[0];
    const room = Math.min(1_024 * size, maxBodyBytesOf(scenario.capabilities, place.kind));
    let count = 0;
    const next = (): ResourceRef => ({ ...place, name: `sized-${count++}` });
    scenario.record(`apply bodies of many lengths, up to ${room} bytes`);
    for (let i = 0; i < 2; i++) await scenario.apply(bodies.randomEntry(random, next(), "large"));
    if (bodies.acceptsAnyText && room > 8_192) {
      const text = "\u20ac\u{1f600}".repeat(Math.min(room >> 4, multiBytePairs));
      for (const as of ["json", "yaml"]) {
        const entry = bodies.document(next(), as, `["${text}",9007199254740993,"no"]`);
        await scenario.apply(entry);
        // Repeat the reads, because later results may come from a cache.
        for (let i = 0; i < 6; i++) await verifyGet(scenario, entry.ref, i < 3 ? "json" : "yaml");
      }
    }
    if (!bodies.acceptsAnyBytes) return;
    const edges = likelySizeLimits.filter((each) => each < room);
    for (const length of [...edges, room]) {
      const [ref, payload] = [next(), random.bytes(length)];
      await scenario.apply(bodies.opaque(ref, payload));
      if (length === room) break;
      const [other, shorter] = [next(), payload.subarray(1)];
      const excess = bodies.opaque(other, shorter).body.length - length;
      await scenario.apply(bodies.opaque(other, shorter.subarray(excess)));
    }
    // Encoded as an integer array, a payload is twice as large. A system that cannot store that
    // much may reject it.
    const plain = bodies.opaque(next(), Buffer.alloc(room, 0xff));
    const head = bodies.opaque(plain.ref, new Uint8Array()).body.fill(0x9f, -1);
    const body = Buffer.concat([head, Buffer.alloc(2 * room, "18ff", "hex"), Uint8Array.of(0xff)]);
    const write = {
      ref: plain.ref,
      entry: { ...plain, body, envelope: body, text: "payload encoded as an integer array" },
    };
    const call = scenario.issue(write);
    if (!BackendError.is((await rejection(call))?.value, "too_large"))
      await scenario.expect(write, call);
    // An empty payload, padding, line endings, and the magic bytes of gzip, zlib and a byte order
    // mark.
    for (const hex of ["", "0000", "ff0d0a0a20", "1f8b0800", "789c01", "efbbbfff"])
      await scenario.apply(bodies.opaque(next(), Buffer.from(hex, "hex")));
  });
}

/**
 * Applies bodies that look equal to a store that compares samples, checksums, decoded text or
 * values.
 */
export function applyNearlyEqualBodies(): Step {
  return step(async (scenario, random) => {
    const { bodies } = scenario;
    const ref = scenario.ref(random);
    const first = bodies.randomEntry(random, ref, "large");
    const chain: Entry[] = [
      first,
      bodies.withOneCharacterChanged(random, first),
      bodies.fresh(random, ref),
    ];
    if (bodies.acceptsAnyBytes) {
      const payload = Buffer.alloc(Math.min(300_000, scenario.capabilities.maxBodyBytes), 0xff);
      // Pairs with equal CRC-32 or Java hash, swapped bytes, a case difference, and two invalid
      // UTF-8 bytes.
      for (const hex of ["0000000000", "410671db01", "4242", "4161", "6141", "6161", "fe", "fd"]) {
        payload.write(hex, Math.floor(payload.length * 0.61) + 1, "hex");
        chain.push(bodies.opaque(ref, payload));
      }
    }
    scenario.record(
      `apply ${describeEntry(first)}, then bodies that differ in a few bytes, and get each`,
    );
    for (const entry of chain) {
      await scenario.apply(entry);
      await verifyGet(scenario, ref, entry.as);
      await assertCrashImage(scenario, `after the apply of ${entry.text}`);
    }
  });
}

/**
 * Applies bodies that differ in bytes or format but not in value. After translation, only the
 * revision shows the change.
 */
export function applyOtherEncodings(): Step {
  return step(async (scenario, random) => {
    const { bodies } = scenario;
    const ref = scenario.ref(random);
    scenario.record(
      `apply ${describeReference(ref)} several times with the same value, in different encodings and formats`,
    );
    if (bodies.acceptsAnyBytes) {
      const plain = bodies.fresh(random, ref, "native");
      const pairs = plain.body.subarray(1);
      // An indefinite-length map, and maps with an extra key.
      for (const bytes of [
        plain.body,
        [0xbf, ...pairs, 0xff],
        ...[1, 2].map((value) => [0xa3, ...pairs, 0x61, 0x78, value]),
      ]) {
        const body = Uint8Array.from(bytes);
        await scenario.apply({
          ...plain,
          body,
          envelope: body,
          text: `native, the same payload in an envelope of ${body.length} bytes`,
        });
      }
      await assertCrashImage(scenario, "after applying an envelope with an unknown key");
      if (snapshots(scenario.capabilities)) await verifySnapshot(scenario);
    }
    if (!bodies.formats(ref.kind).includes("json")) return;
    const entry = bodies.fresh(random, ref, "json");
    for (const each of [entry, bodies.relabelled(entry)]) await scenario.apply(each);
    if (!bodies.acceptsAnyText) return;
    for (const data of ['{"a":"b"}', '{"a": "b"}'])
      for (const as of ["json", "yaml"]) await scenario.apply(bodies.document(ref, as, data));
    const yaml = bodies.document(ref, "yaml", "{a: b} # a comment\r\n");
    for (const each of [yaml, bodies.padded(yaml)]) await scenario.apply(each);
    await verifyGet(scenario, ref, "yaml");
    await scenario.watches.settle();
  });
}

/**
 * Applies strings that look like numbers, booleans or syntax, and reads them in the other text
 * format.
 */
export function translateTrickyStrings(): Step {
  return step(async (scenario, random) => {
    const { bodies } = scenario;
    if (!bodies.acceptsAnyText || !scenario.population.allowsAnyName)
      return scenario.skipStep(needs.anyText);
    const texts = [
      ...words,
      ...neighbours,
      ...Array.from({ length: 40 }, () => trickyString(random)),
    ];
    const others =
      '[[],{},null,[[1],[]],[{"a":[]}],true,-1,9007199254740993,18446744073709551615,{"2":0,"1":0}]';
    const documents = [
      ["json", others],
      ["yaml", others],
      ["yaml", "[yes, Off, 012, 0x1F, ~, 2001-01-01, &a {b: c}, *a]"],
    ];
    while (texts.length > 0) {
      const some = texts.splice(0, 12);
      const data = JSON.stringify([
        some,
        Object.fromEntries(some.filter((text) => text !== "<<").map((text) => [text, text])),
      ]);
      documents.push(["json", data], ["yaml", data]);
    }
    scenario.record(
      "apply strings that look like numbers, booleans or syntax, and read them translated between JSON and YAML",
    );
    const ref = { kind: "ConfigMap", namespace: "no", name: "1e3" };
    if (scenario.watches.readers.length > 0)
      for (const format of ["json", "yaml"]) await scenario.watches.open({ ...ref, format });
    await scenario.watches.settle();
    for (const [as = "", data = ""] of documents) {
      await scenario.apply(bodies.document(ref, as, data.replaceAll("\u2028", "\\u2028")));
      await verifyGet(scenario, ref, as === "json" ? "yaml" : "json");
      await verifyList(scenario, ref.kind, ref.namespace, as === "json" ? "yaml" : "json");
    }
    await scenario.delete(ref);
  });
}

/**
 * Makes later bodies large. They use other code paths: chunks, multipart uploads, and pages, logs
 * and queues limited by size.
 */
export function useLargeBodies({ kiB = 1 }: { readonly kiB?: number } = {}): Step {
  return sizedStep(kiB, async (scenario, _, size) => {
    scenario.record(`from here on, bodies have about ${size} KiB`);
    scenario.bodies.paddingLength = 1_024 * size;
  });
}

/**
 * Applies pairs with equal content, which a store may deduplicate or cache by hash, then deletes
 * one of each pair.
 */
export function applyDuplicateContent(): Step {
  return step(async (scenario, random) => {
    const { bodies } = scenario;
    if (!bodies.acceptsAnyText || !bodies.acceptsAnyBytes) return scenario.skipStep(needs.anyText);
    if (scenario.capabilities.maxBodyBytes < 100_000)
      return scenario.skipStep("maxBodyBytes of at least 100,000");
    const ref = (i: number): ResourceRef => ({
      ...scenario.population.places[0],
      name: `twin-${i}`,
    });
    const text = (i: number): Entry =>
      bodies.document(ref(i), "json", `"${"x".repeat(duplicateLength)}"`);
    const { payload } = text(2);
    scenario.record(
      "apply two manifests that differ only in name, and two envelopes with the same payload; then delete one of each pair",
    );
    for (const entry of [
      text(0),
      text(1),
      { ...bodies.opaque(ref(2), payload), format: "json" },
      bodies.opaque(ref(3), payload),
    ]) {
      await scenario.apply(entry);
      await verifyGet(scenario, entry.ref, "yaml");
    }
    await scenario.delete(ref(0));
    await scenario.apply(text(0));
    await runStep(reopen(), scenario, random);
    for (const i of [0, 2]) await scenario.delete(ref(i));
    await runStep(reopenAndVerify(), scenario, random);
  });
}
