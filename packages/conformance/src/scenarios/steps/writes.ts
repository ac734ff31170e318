/** Steps of one client that waits for each answer. */

import { encodeEnvelope, referenceKey, type ErrorCode, type Revision } from "@engenho/sdk";
import { restores, snapshots } from "../../fixtures/snapshot-claims.ts";
import { type Entry, tell } from "../drafts.ts";
import { anyCondition, over, unconditional } from "../conditions.ts";
import { tellReference } from "../references.ts";
import type { Life } from "../life.ts";
import { assertLeft } from "../states.ts";
import { preconditionsOf } from "../../fixtures/kind-claims.ts";
import type { Act } from "./act.ts";

export const apply: Act = async (life, random) => {
  const ref = life.ref(random);
  const there = life.model.present.get(referenceKey(ref))?.entry;
  const isSame = there !== undefined && random.chance(0.25);
  const made = life.drafts.draft(random, ref);
  const entry = !isSame ? made : random.chance(0.3) ? life.drafts.relabelled(there) : there;
  const condition = anyCondition(random, life.claims, life.model, ref, "apply");
  life.say(`apply ${tell(entry)}${isSame ? ", which is there" : ""}${condition.text}`);
  await life.apply(entry, condition);
  if (random.chance(0.3)) await life.get(ref, life.format(random, ref.kind));
};

export const remove: Act = async (life, random) => {
  const ref = life.ref(random);
  const condition = anyCondition(random, life.claims, life.model, ref, "delete");
  life.say(`delete ${tellReference(ref)}${condition.text}`);
  await life.delete(ref, condition);
};

export const back: Act = async (life, random) => {
  const ref = life.ref(random);
  const [one, two] = [life.drafts.draft(random, ref), life.drafts.draft(random, ref)];
  life.say(
    `apply ${tell(one)}, then ${two.text}, delete it, apply both and the first again; then each over the first revision`,
  );
  await life.apply(one);
  const first = life.model.present.get(referenceKey(ref))?.revision;
  await life.apply(two);
  await life.delete(ref);
  for (const entry of [one, two, one]) await life.apply(entry);
  const isStale = life.model.present.get(referenceKey(ref))?.revision !== first;
  if (first === undefined || !isStale || !life.takes("replace", ref)) return;
  for (const entry of [one, two])
    await life.apply(entry, over(first, false, " over the first revision"));
};

/** Something in each of the life's resources. */
export const fill: Act = async (life, random) => {
  const { refs } = life.population;
  life.say(
    `apply ${refs.length} resources of ${life.population.kinds.length} kinds in several namespaces`,
  );
  await life.writeAll(refs.map((ref) => ({ ref, entry: life.drafts.draft(random, ref, "small") })));
};

export const repeat: Act = async (life) => {
  life.say("apply again what is there");
  for (const entry of life.model.entries().values()) await life.apply(entry);
};

/** Each condition that does not hold and each that does, in every format. */
export const conditions: Act = async (life, random) => {
  const { drafts, model } = life;
  life.say("write over revisions that a resource has, had and never had, in every format");
  for (const kind of drafts.kinds())
    for (const as of drafts.formats(kind)) {
      const ref = { kind, namespace: "default", name: `conditional-${model.log.length}` };
      const [one, two] = [drafts.fresh(random, ref, as), drafts.fresh(random, ref, as)];
      const attempt = async (
        entry: Entry | undefined,
        revision: Revision | "absent",
        holds: boolean,
      ): Promise<Revision> => {
        const verb = entry === undefined ? "delete" : revision === "absent" ? "create" : "replace";
        if (life.takes(verb, ref))
          await life.write({ ref, entry }, over(revision, holds, ` with ifRevision "${revision}"`));
        else if (holds) await life.write({ ref, entry });
        return model.present.get(referenceKey(ref))?.revision as Revision;
      };
      const first = await attempt(one, "absent", true);
      const second = await attempt(two, first, true);
      for (const entry of [one, two]) await attempt(entry, "absent", false);
      for (const entry of [one, two, undefined]) await attempt(entry, first, false);
      for (const entry of [two, undefined]) await attempt(entry, second, true);
      for (const entry of [two, undefined]) await attempt(entry, second, false);
      await attempt(one, "absent", true);
    }
};

export const shorten: Act = async (life, random) => {
  life.say(`replace each of ${life.model.present.size} resources by a short body`);
  await life.writeAll(life.plan(random, life.model.refs(), 0));
};

export const write: Act = async (life, random, size) => {
  life.say(`${size} times: apply or delete one of ${life.population.refs.length} resources`);
  for (let i = 0; i < size; i++) await life.write(life.change(random, life.ref(random)));
};

/** A refusal gives back what it took: its place in a pool, its lock, its transaction. */
export const refuse: Act = async (life, random, size) => {
  const entry = life.drafts.fresh(random, life.ref(random));
  const { ref, as } = entry;
  life.say(`each call that is refused ${size} times, and a good one after it`);
  await life.apply(life.drafts.fresh(random, ref, as));
  for (const [what, code, call] of refusalsOf(life, ref, entry)) {
    for (let i = 1; i <= size; i++) await life.refused(`${what} (${i} of ${size})`, call(), [code]);
    const text = ` after ${size} times "${what}"`;
    await life.apply(life.drafts.fresh(random, { ...ref, name: "good" }, as), {
      ...unconditional,
      text,
    });
    await life.get(ref, as);
    if (life.isBroad && ["conflict", "not_found", "corrupt"].includes(code))
      await assertLeft(life, `after an apply${text}`);
  }
};

export const compare: Act = async (life, random) => {
  life.say("read everything, and every watch to its end");
  life.watches.release();
  await life.compare(random);
};

type Refusal = readonly [what: string, code: ErrorCode, call: () => Promise<unknown>];

/** Calls that are refused whatever the store holds. */
function refusalsOf(
  { backend, claims, context }: Life,
  ref: Entry["ref"],
  { as, body }: Entry,
): readonly Refusal[] {
  const signal = AbortSignal.abort();
  const missing = { ...ref, name: "missing" };
  const outside = { ...ref, name: "a/../b" };
  // Of a subject's own format, a line may be a whole manifest.
  const cut = body.slice(0, context.subject.manifest === undefined ? 28 : 5);
  const never = { ifRevision: "never" as Revision };
  const { verbs, formats } = claims;
  const preconditions = preconditionsOf(claims, ref.kind);
  const all: readonly (readonly [isMeant: boolean, ...Refusal])[] = [
    [true, "get of what is missing", "not_found", () => backend.get(missing, as)],
    [true, "delete of what is missing", "not_found", () => backend.delete(missing)],
    [true, "get outside the store", "invalid_reference", () => backend.get(outside, as)],
    [true, "delete outside the store", "invalid_reference", () => backend.delete(outside)],
    [true, "get in no format", "unsupported_format", () => backend.get(ref, "no-format")],
    [true, "apply of half a body", "invalid_manifest", () => backend.apply(as, cut)],
    [true, "get with an aborted signal", "aborted", () => backend.get(ref, as, { signal })],
    [true, "apply with an aborted signal", "aborted", () => backend.apply(as, body, { signal })],
    [true, "delete with an aborted signal", "aborted", () => backend.delete(ref, { signal })],
    [
      true,
      "list with an aborted signal",
      "aborted",
      () => backend.list(ref.kind, undefined, as, { signal }),
    ],
    [
      formats.includes("native"),
      "apply outside the store",
      "invalid_reference",
      () => backend.apply("native", encodeEnvelope({ ref: outside, payload: body })),
    ],
    [
      preconditions.includes("create"),
      "create of what is there",
      "conflict",
      () => backend.apply(as, body, { ifRevision: "absent" }),
    ],
    [
      preconditions.includes("replace"),
      "apply over no revision",
      "conflict",
      () => backend.apply(as, body, never),
    ],
    [
      preconditions.includes("delete"),
      "delete over no revision",
      "conflict",
      () => backend.delete(ref, never),
    ],
    [
      verbs.includes("watch"),
      "watch with an aborted signal",
      "aborted",
      () => backend.watch(ref.kind, undefined, as, { signal }),
    ],
    [
      snapshots(claims),
      "snapshot with an aborted signal",
      "aborted",
      () => backend.snapshot({ signal }),
    ],
    [
      restores(claims),
      "restore of no snapshot",
      "corrupt",
      () => backend.restore(Uint8Array.of(0x81)),
    ],
  ];
  return all.flatMap(([isMeant, ...refusal]) => (isMeant ? [refusal] : []));
}
