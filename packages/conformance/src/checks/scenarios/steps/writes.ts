/** Steps of a single client that waits for each result. */

import { encodeEnvelope, type ErrorCode, referenceKey, type Revision } from "@engenho/sdk";
import { preconditionsOf } from "../../fixtures/kind-capabilities.ts";
import { restores, snapshots } from "../../fixtures/snapshot-capabilities.ts";
import { describeEntry, type Entry } from "../bodies.ts";
import { anyCondition, unconditional, withRevision } from "../conditions.ts";
import { plural } from "../plural.ts";
import { describeReference } from "../references.ts";
import type { Scenario } from "../scenario.ts";
import { assertCrashImage } from "../states.ts";
import { repeat, type Script, sizedStep, type Step, step, setUpStep } from "../step.ts";
import { verifyGet, verifyState } from "../verify.ts";

/** Applies a random resource, sometimes with its stored body, with a random precondition. */
export function applyRandom(): Step {
  return step(async (scenario, random) => {
    const ref = scenario.ref(random);
    const existing = scenario.model.present.get(referenceKey(ref))?.entry;
    const isSame = existing !== undefined && random.chance(0.25);
    const built = scenario.bodies.randomEntry(random, ref);
    const entry = !isSame
      ? built
      : random.chance(0.3)
        ? scenario.bodies.relabelled(existing)
        : existing;
    const condition = anyCondition(random, scenario.capabilities, scenario.model, ref, "apply");
    scenario.record(
      `apply ${describeEntry(entry)}${isSame ? ", which is already stored" : ""}${condition.text}`,
    );
    await scenario.apply(entry, condition);
    if (random.chance(0.3)) await verifyGet(scenario, ref, scenario.format(random, ref.kind));
  });
}

/** Deletes a random resource, with a random precondition. */
export function deleteRandom(): Step {
  return step(async (scenario, random) => {
    const ref = scenario.ref(random);
    const condition = anyCondition(random, scenario.capabilities, scenario.model, ref, "delete");
    scenario.record(`delete ${describeReference(ref)}${condition.text}`);
    await scenario.delete(ref, condition);
  });
}

/**
 * Returns a resource to earlier bodies, also across a delete. Its first revision must stay stale.
 */
export function revertAndRecreate(): Step {
  return step(async (scenario, random) => {
    const ref = scenario.ref(random);
    const [one, two] = [
      scenario.bodies.randomEntry(random, ref),
      scenario.bodies.randomEntry(random, ref),
    ];
    scenario.record(
      `apply ${describeEntry(one)} as body A, then body B (${two.text}); delete it; apply A, B, A; then try both with the first revision as ifRevision`,
    );
    await scenario.apply(one);
    const first = scenario.model.present.get(referenceKey(ref))?.revision;
    await scenario.apply(two);
    await scenario.delete(ref);
    for (const entry of [one, two, one]) await scenario.apply(entry);
    const isStale = scenario.model.present.get(referenceKey(ref))?.revision !== first;
    if (first === undefined || !isStale || !scenario.supports("replace", ref)) return;
    for (const entry of [one, two])
      await scenario.apply(
        entry,
        withRevision(first, false, " with its stale first revision as ifRevision"),
      );
  });
}

/** Deletes resources and creates them again: with the body that they had, and with a new one. */
export function recreateSome(): Step {
  return step(async (scenario, random) => {
    scenario.record("delete and recreate some resources, with the same body and with a new one");
    for (const old of random.some([...scenario.model.entries().values()], 3)) {
      const { ref } = old;
      for (const entry of [old, scenario.bodies.fresh(random, ref)]) {
        await scenario.delete(ref);
        await scenario.apply(entry);
        await verifyGet(scenario, ref, scenario.format(random, ref.kind));
      }
    }
  });
}

/** Applies every resource of the scenario's population. */
export function applyAll(): Step {
  return setUpStep(async (scenario, random) => {
    const { refs } = scenario.population;
    scenario.record(
      `apply ${plural(refs.length, "resource")} of ${scenario.population.kinds.length} kinds in several namespaces`,
    );
    await scenario.writeAll(
      refs.map((ref) => ({ ref, entry: scenario.bodies.randomEntry(random, ref, "small") })),
    );
  });
}

/** Applies the stored body of every resource again. */
export function reapplyAll(): Step {
  return step(async (scenario) => {
    scenario.record("apply every stored body again, unchanged");
    for (const entry of scenario.model.entries().values()) await scenario.apply(entry);
  });
}

/**
 * The ways to violate a precondition: a create of an existing resource, a stale or missing revision
 * with a new body, a stale revision with the stored body, and a delete with a stale revision.
 */
type Violation = "create" | "replace" | "unchanged" | "delete";

/**
 * Tries preconditions in every format: all of them satisfied, and the given ones violated. Default:
 * all.
 */
export function tryPreconditions({
  violate = ["create", "replace", "unchanged", "delete"],
}: { readonly violate?: readonly Violation[] } = {}): Step {
  return step(async (scenario, random) => {
    const { bodies, model } = scenario;
    for (const kind of bodies.kinds())
      for (const as of bodies.formats(kind)) {
        const ref = { kind, namespace: "default", name: `conditional-${model.log.length}` };
        const [one, two] = [bodies.fresh(random, ref, as), bodies.fresh(random, ref, as)];
        scenario.record(
          `write ${describeReference(ref)} as ${as}, with matching and other ifRevision values`,
        );
        const attempt = async (
          entry: Entry | undefined,
          revision: Revision | "absent",
          violation?: Violation,
        ): Promise<Revision> => {
          const verb =
            entry === undefined ? "delete" : revision === "absent" ? "create" : "replace";
          const holds = violation === undefined;
          const text = ` with ${holds || revision === "absent" ? "" : "the stale "}ifRevision "${revision}"`;
          if (scenario.supports(verb, ref) && (holds || violate.includes(violation)))
            await scenario.write({ ref, entry }, withRevision(revision, holds, text));
          else if (holds) await scenario.write({ ref, entry });
          return model.present.get(referenceKey(ref))?.revision as Revision;
        };
        const first = await attempt(one, "absent");
        const second = await attempt(two, first);
        for (const entry of [one, two]) await attempt(entry, "absent", "create");
        await attempt(one, first, "replace");
        await attempt(two, first, "unchanged");
        await attempt(undefined, first, "delete");
        for (const entry of [two, undefined]) await attempt(entry, second);
        await attempt(two, second, "replace");
        await attempt(undefined, second, "delete");
        await attempt(one, "absent");
      }
  });
}

/** Replaces every resource with a new, usually shorter, body. */
export function replaceAll(): Step {
  return step(async (scenario, random) => {
    scenario.record(
      `replace all ${plural(scenario.model.present.size, "resource")} with new, short bodies`,
    );
    await scenario.writeAll(scenario.plan(random, scenario.model.refs(), 0));
  });
}

/** Applies or deletes a random resource, `times` times in sequence. */
export function writeRandomly({ times = 1 }: { readonly times?: number } = {}): Step {
  return sizedStep(times, async (scenario, random, size) => {
    scenario.record(`apply or delete a random resource${size > 1 ? `, ${size} times` : ""}`);
    for (let i = 0; i < size; i++)
      await scenario.write(scenario.change(random, scenario.ref(random)));
  });
}

/**
 * Repeats each kind of invalid call, then makes a valid one. A rejected call must release its pool
 * slot, lock and transaction.
 */
export function makeInvalidCalls({
  times = 1,
  crashAfterEach = false,
}: {
  readonly times?: number;
  /** Takes a crash image after each kind of call, so that a failure names the call. */
  readonly crashAfterEach?: boolean;
} = {}): Step {
  return sizedStep(times, async (scenario, random, size) => {
    const entry = scenario.bodies.fresh(random, scenario.ref(random));
    const { ref, as } = entry;
    scenario.record(
      `make each kind of invalid call ${plural(size, "time")}, followed by a valid apply`,
    );
    await scenario.apply(scenario.bodies.fresh(random, ref, as));
    for (const [what, code, call] of invalidCalls(scenario, ref, entry)) {
      for (let i = 1; i <= size; i++)
        await scenario.assertRejected(`${what} (${i} of ${size})`, call(), [code]);
      const text = ` after "${what}" was rejected ${plural(size, "time")}`;
      await scenario.apply(scenario.bodies.fresh(random, { ...ref, name: "good" }, as), {
        ...unconditional,
        text,
      });
      await verifyGet(scenario, ref, as);
      if (
        crashAfterEach ||
        (scenario.isStress && ["conflict", "not_found", "corrupt"].includes(code))
      )
        await assertCrashImage(scenario, `after an apply${text}`);
    }
  });
}

/** Compares all reads, counts and watches with the model. */
export function verifyAll(): Step {
  return setUpStep(async (scenario, random) => {
    scenario.record("read everything, and drain every watch");
    scenario.watches.release();
    await verifyState(scenario, random);
  });
}

type InvalidCall = readonly [what: string, code: ErrorCode, call: () => Promise<unknown>];

/** Calls that must be rejected regardless of the store's contents. */
function invalidCalls(
  { backend, capabilities, context }: Scenario,
  ref: Entry["ref"],
  { as, body }: Entry,
): readonly InvalidCall[] {
  const signal = AbortSignal.abort();
  const missing = { ...ref, name: "missing" };
  const outside = { ...ref, name: "a/../b" };
  // In a subject's own format, one line might be a complete manifest, so cut it shorter.
  const cut = body.slice(0, context.subject.manifest === undefined ? 28 : 5);
  const never = { ifRevision: "never" as Revision };
  const { verbs, formats } = capabilities;
  const preconditions = preconditionsOf(capabilities, ref.kind);
  const all: readonly (readonly [applies: boolean, ...InvalidCall])[] = [
    [true, "get of a missing resource", "not_found", () => backend.get(missing, as)],
    [true, "delete of a missing resource", "not_found", () => backend.delete(missing)],
    [true, "get with a path traversal", "invalid_reference", () => backend.get(outside, as)],
    [true, "delete with a path traversal", "invalid_reference", () => backend.delete(outside)],
    [true, "get in an unknown format", "unsupported_format", () => backend.get(ref, "no-format")],
    [true, "apply of a truncated body", "invalid_manifest", () => backend.apply(as, cut)],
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
      "apply with a path traversal",
      "invalid_reference",
      () => backend.apply("native", encodeEnvelope({ ref: outside, payload: body })),
    ],
    [
      preconditions.includes("create"),
      "create of an existing resource",
      "conflict",
      () => backend.apply(as, body, { ifRevision: "absent" }),
    ],
    [
      preconditions.includes("replace"),
      "apply with an unknown ifRevision",
      "conflict",
      () => backend.apply(as, body, never),
    ],
    [
      preconditions.includes("delete"),
      "delete with an unknown ifRevision",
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
      snapshots(capabilities),
      "snapshot with an aborted signal",
      "aborted",
      () => backend.snapshot({ signal }),
    ],
    [
      restores(capabilities),
      "restore of a truncated snapshot",
      "corrupt",
      () => backend.restore(Uint8Array.of(0x81)),
    ],
  ];
  return all.flatMap(([applies, ...rejected]) => (applies ? [rejected] : []));
}

/** The applies and deletes that every step pool starts with, weighted two to one. */
export const randomWrites: Script = [...repeat(4, applyRandom()), ...repeat(2, deleteRandom())];
