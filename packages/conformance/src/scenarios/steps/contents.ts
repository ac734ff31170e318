/** Steps about what is written: names that are alike, bodies at the edges of blocks, texts that formats trip over. */

import { BackendError, referenceKey, type ResourceRef } from "@engenho/sdk";
import { rejection } from "../../checkers/assertions.ts";
import { maxBodyBytesOf } from "../../fixtures/kind-claims.ts";
import { snapshots } from "../../fixtures/snapshot-claims.ts";
import { weirdNames } from "../../fixtures/weird-names.ts";
import { assertLeft } from "../states.ts";
import { over } from "../conditions.ts";
import { type Entry, neighbours, tell, trap, words } from "../drafts.ts";
import { longestRefs, tellReference } from "../references.ts";
import type { Act } from "./act.ts";
import { reopen } from "./ends.ts";
import { restart } from "./openings.ts";

/** Resources that differ in one field only, by what a path, a pattern, a query or a collation would take for the same. */
export const alike =
  (field: keyof ResourceRef): Act =>
  async (life, random, size) => {
    const { drafts, watches } = life;
    // Some collations pass over hyphens, or sort digits behind letters.
    const plain = field === "name" ? ["b", "a0", "aa", "a", "a-b"] : [];
    if (!drafts.takesAnyReference)
      return await life.writeAll(
        life.plan(
          random,
          plain.map((name) => ({ ...life.population.places[0], name })),
        ),
      );
    const base = { kind: "ConfigMap", namespace: "n", name: "x" };
    const refs = weirdNames.slice(0, size).map((text) => ({ ...base, [field]: text }));
    life.say(`apply, list and watch ${refs.length} resources with ${field}s that are alike`);
    const places = field === "name" ? [base] : refs;
    const format = drafts.fullest(base.kind);
    const watched = watches.readers.length > 0 ? places.slice(0, 8) : [];
    const watch = (): Promise<unknown> =>
      Promise.all(watched.map((place) => watches.open({ ...place, format })));
    await watch();
    await watches.settle();
    if (life.isBroad) for (const ref of refs) await life.get(ref, format);
    await life.writeAll(refs.map((ref) => ({ ref, entry: drafts.fresh(random, ref, "native") })));
    for (const { kind, namespace } of places) await life.list(kind, namespace, format);
    for (const ref of refs) await life.get(ref, format);
    await watch();
    await watches.settle();
  };

/** Places that make one key when their fields are joined, read at once: a store may share one answer, or one feed, by such a key. */
export const scopes: Act = async (life, random) => {
  if (!life.drafts.takesAnyReference) return;
  const refs: readonly ResourceRef[] = [
    { kind: "A", name: "x" },
    ...["*", "all", "undefined", "null"].map((namespace) => ({ kind: "A", namespace, name: "x" })),
    ...[..."/:| "].flatMap((mark) => [
      { kind: `A${mark}b`, namespace: "c", name: "x" },
      { kind: "A", namespace: `b${mark}c`, name: "x" },
    ]),
  ];
  life.say(`watch, write, and at once get and list ${refs.map(tellReference).join(", ")}`);
  for (const { kind, namespace } of life.canWatch ? refs : [])
    await (await life.watches.open({ kind, namespace, format: "native" })).settle();
  await life.writeAll(
    refs.map((ref) => ({ ref, entry: life.drafts.fresh(random, ref, "native") })),
  );
  await Promise.all(
    refs.flatMap((ref) => [life.get(ref, "native"), life.list(ref.kind, ref.namespace, "native")]),
  );
  await life.watches.settle();
};

/** Applies resources that the requirement brings, or deletes those that are there. */
export const toggle =
  (what: string, refs: readonly ResourceRef[]): Act =>
  async (life, random, size) => {
    if (!life.drafts.takesAnyReference) return;
    life.say(what);
    const entryOf = (ref: ResourceRef) =>
      life.model.present.has(referenceKey(ref))
        ? undefined
        : life.drafts.fresh(random, ref, "native");
    await life.writeAll(refs.slice(0, size).map((ref) => ({ ref, entry: entryOf(ref) })));
  };

/** A resource in each format, read in each one: by `get` and `list`, or by watches that begin before its writes and after. */
export const everyFormat =
  (by: "reads" | "watches"): Act =>
  async (life, random) => {
    const { drafts, watches } = life;
    life.say(`apply, replace and delete a resource in each format, beside ${by} in each format`);
    for (const kind of drafts.kinds()) {
      const formats = drafts.formats(kind);
      const place = { kind, namespace: "formats" };
      for (const round of [1, 2]) {
        const entries = formats.map((as, i) =>
          drafts.fresh(random, { ...place, name: `in-${i}` }, as),
        );
        if (drafts.takesText)
          entries.push({
            ...drafts.document({ ...place, name: "in-1-infinite" }, "yaml", `[${round}, .inf]`),
            isUntranslatable: true,
          });
        for (const entry of entries) await life.apply(entry);
        for (const format of formats)
          if (by === "reads")
            for (const { ref } of entries)
              await Promise.all([life.get(ref, format), life.list(kind, undefined, format)]);
          else if (round === 1 && life.canWatch)
            await (await watches.open({ ...place, format })).settle();
      }
      await life.delete({ ...place, name: "in-0" });
    }
  };

/** Deletes those with which other references begin, and patterns that match others. */
export const prune: Act = async (life) => {
  const refs = life.model
    .refs()
    .filter((ref) => Object.values(ref).some((text) => /^(?:a[%*]?|a_b|web|1|e)$/.test(text)));
  life.say(`delete those that others begin with or match: ${refs.map(tellReference).join(", ")}`);
  for (const ref of refs) await life.delete(ref);
};

export const longest: Act = toggle(
  "apply resources with 253 letters in kind, namespace and name",
  longestRefs,
);

/** One name in every place: a condition is about its own resource, and a write changes no other. */
export const namesakes: Act = async (life, random) => {
  const refs = life.population.places.map((place) => ({ ...place, name: "same" }));
  life.say(
    `create, replace and delete "same" in ${refs.length} places, with and without conditions`,
  );
  const revisionOf = (ref: ResourceRef) => life.model.present.get(referenceKey(ref))?.revision;
  for (const verb of ["create", "replace", "delete"] as const)
    for (const ref of random.some(refs, refs.length)) {
      const write = { ref, entry: verb === "delete" ? undefined : life.drafts.fresh(random, ref) };
      const [own, other] = [revisionOf(ref), revisionOf(random.pick(refs))];
      if (life.takes("create", ref) && verb === "replace")
        await life.write(write, over("absent", false, ' with ifRevision "absent"'));
      if (
        life.takes(verb === "create" ? "replace" : verb, ref) &&
        other !== undefined &&
        other !== own
      )
        await life.write(write, over(other, false, " over the revision of a namesake"));
      const condition = over(own ?? "absent", true, ` with ifRevision "${own ?? "absent"}"`);
      await life.write(write, life.takes(verb, ref) ? condition : undefined);
      await life.list(ref.kind, undefined, life.format(random, ref.kind));
    }
};

/** Bodies of up to `size` KiB: payloads and envelopes that fill their blocks exactly, and letters across the ends of blocks. */
export const sizes: Act = async (life, random, size) => {
  const { drafts } = life;
  const place = life.population.places[0];
  const room = Math.min(1_024 * size, maxBodyBytesOf(life.claims, place.kind));
  let count = 0;
  const next = (): ResourceRef => ({ ...place, name: `sized-${count++}` });
  life.say(`apply bodies of many lengths, up to ${room} bytes`);
  for (let i = 0; i < 2; i++) await life.apply(drafts.draft(random, next(), "large"));
  if (drafts.takesText && room > 8_192) {
    const text = "\u20ac\u{1f600}".repeat(Math.min(room >> 4, 42_000));
    for (const as of ["json", "yaml"]) {
      const entry = drafts.document(next(), as, `["${text}",9007199254740993,"no"]`);
      await life.apply(entry);
      // Later answers may come from a cache.
      for (let i = 0; i < 6; i++) await life.get(entry.ref, i < 3 ? "json" : "yaml");
    }
  }
  if (!drafts.takesBytes) return;
  const edges = [256, 1_024, 4_096, 8_192, 16_384, 32_768, 65_536, 262_144].filter(
    (each) => each < room,
  );
  for (const length of [...edges, room]) {
    const [ref, payload] = [next(), random.bytes(length)];
    await life.apply(drafts.opaque(ref, payload));
    if (length === room) break;
    const [other, shorter] = [next(), payload.subarray(1)];
    const excess = drafts.opaque(other, shorter).body.length - length;
    await life.apply(drafts.opaque(other, shorter.subarray(excess)));
  }
  // As an array of integers, a payload takes twice its bytes. A system that cannot keep that many may say so.
  const plain = drafts.opaque(next(), Buffer.alloc(room, 0xff));
  const head = drafts.opaque(plain.ref, new Uint8Array()).body.fill(0x9f, -1);
  const body = Buffer.concat([head, Buffer.alloc(2 * room, "18ff", "hex"), Uint8Array.of(0xff)]);
  const write = { ref: plain.ref, entry: { ...plain, body, envelope: body, text: "as integers" } };
  const call = life.issue(write);
  if (!BackendError.is((await rejection(call))?.value, "too_large")) await life.expect(write, call);
  // Nothing, padding, line ends, and the beginnings of gzip, zlib and a text with a byte order mark.
  for (const hex of ["", "0000", "ff0d0a0a20", "1f8b0800", "789c01", "efbbbfff"])
    await life.apply(drafts.opaque(next(), Buffer.from(hex, "hex")));
};

/** Bodies that a comparison by samples, by a checksum, as text or by value takes for the same. */
export const near: Act = async (life, random) => {
  const { drafts } = life;
  const ref = life.ref(random);
  const first = drafts.draft(random, ref, "large");
  const chain: Entry[] = [first, drafts.nudged(random, first), drafts.fresh(random, ref)];
  if (drafts.takesBytes) {
    const payload = Buffer.alloc(Math.min(300_000, life.claims.maxBodyBytes), 0xff);
    // Two pairs with the same CRC-32 and the same hash in Java, swapped bytes, another case, two that are no UTF-8.
    for (const hex of ["0000000000", "410671db01", "4242", "4161", "6141", "6161", "fe", "fd"]) {
      payload.write(hex, Math.floor(payload.length * 0.61) + 1, "hex");
      chain.push(drafts.opaque(ref, payload));
    }
  }
  life.say(`apply ${tell(first)}, then bodies that differ in a few bytes, and get each`);
  for (const entry of chain) {
    await life.apply(entry);
    await life.get(ref, entry.as);
    await assertLeft(life, `after the apply of ${entry.text}`);
  }
};

/** Writes that change the bytes or the format, and not the value: in a translation only the revision shows them. */
export const respell: Act = async (life, random) => {
  const { drafts } = life;
  const ref = life.ref(random);
  life.say(`apply ${tellReference(ref)} with one value in several spellings and formats`);
  if (drafts.takesBytes) {
    const plain = drafts.fresh(random, ref, "native");
    const pairs = plain.body.subarray(1);
    // A map of no given length, and maps with one key more.
    for (const bytes of [
      plain.body,
      [0xbf, ...pairs, 0xff],
      ...[1, 2].map((value) => [0xa3, ...pairs, 0x61, 0x78, value]),
    ]) {
      const body = Uint8Array.from(bytes);
      await life.apply({
        ...plain,
        body,
        envelope: body,
        text: `native, one payload in an envelope of ${body.length} bytes`,
      });
    }
    await assertLeft(life, "after an envelope with an unknown key");
    if (snapshots(life.claims)) await life.snapshot();
  }
  if (!drafts.formats(ref.kind).includes("json")) return;
  const entry = drafts.fresh(random, ref, "json");
  for (const each of [entry, drafts.relabelled(entry)]) await life.apply(each);
  if (!drafts.takesText) return;
  for (const data of ['{"a":"b"}', '{"a": "b"}'])
    for (const as of ["json", "yaml"]) await life.apply(drafts.document(ref, as, data));
  const yaml = drafts.document(ref, "yaml", "{a: b} # a comment\r\n");
  for (const each of [yaml, drafts.padded(yaml)]) await life.apply(each);
  await life.get(ref, "yaml");
  await life.watches.settle();
};

export const translate: Act = async (life, random) => {
  const { drafts } = life;
  if (!drafts.takesText || !life.population.isOdd) return;
  const texts = [...words, ...neighbours, ...Array.from({ length: 40 }, () => trap(random))];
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
  life.say("apply texts that look like something else, and get them in the other format");
  const ref = { kind: "ConfigMap", namespace: "no", name: "1e3" };
  if (life.watches.readers.length > 0)
    for (const format of ["json", "yaml"]) await life.watches.open({ ...ref, format });
  await life.watches.settle();
  for (const [as = "", data = ""] of documents) {
    await life.apply(drafts.document(ref, as, data.replaceAll("\u2028", "\\u2028")));
    await life.get(ref, as === "json" ? "yaml" : "json");
    await life.list(ref.kind, ref.namespace, as === "json" ? "yaml" : "json");
  }
  await life.delete(ref);
};

/** Large bodies take other ways: chunks, uploads in parts, and pages, logs and queues that are bounded by bytes. */
export const heavy: Act = async (life, _, size) => {
  life.say(`from here on, bodies have about ${size} KiB`);
  life.drafts.weight = 1_024 * size;
};

/** Resources with the same content, which a store may keep once or remember by a hash; the first of each pair goes. */
export const twins: Act = async (life, random) => {
  const { drafts } = life;
  if (!drafts.takesText || !drafts.takesBytes || life.claims.maxBodyBytes < 100_000) return;
  const ref = (i: number): ResourceRef => ({ ...life.population.places[0], name: `twin-${i}` });
  const text = (i: number): Entry => drafts.document(ref(i), "json", `"${"x".repeat(70_000)}"`);
  const { payload } = text(2);
  life.say(
    "apply two manifests that differ in the name only, and two envelopes with one payload; later delete one of each",
  );
  for (const entry of [
    text(0),
    text(1),
    { ...drafts.opaque(ref(2), payload), format: "json" },
    drafts.opaque(ref(3), payload),
  ]) {
    await life.apply(entry);
    await life.get(entry.ref, "yaml");
  }
  await life.delete(ref(0));
  await life.apply(text(0));
  await restart(life, random, 1);
  for (const i of [0, 2]) await life.delete(ref(i));
  await reopen(life, random, 1);
};
