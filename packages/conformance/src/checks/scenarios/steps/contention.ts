/** Steps in which the handle competes with another client. */

import { BackendError, referenceKey } from "@engenho/sdk";
import { keepsBytes } from "../../fixtures/kind-capabilities.ts";
import { withRevision } from "../conditions.ts";
import { needs } from "../needs.ts";
import { plural } from "../plural.ts";
import { describeReference } from "../references.ts";
import { runStep, sizedStep, type Step, step } from "../step.ts";
import { catchUp, verifyGet, verifyList, verifyState } from "../verify.ts";
import { externalWrite, externalWriteAll, verifyAllHandles } from "./other-clients.ts";
import { learnOutcome } from "./outcome.ts";
import { buildSnapshot, manyRefs } from "./snapshots.ts";

/** What the other client does, and then the handle, whose cache must not decide the result. */
const externalRounds = [
  { other: "apply", handle: "apply" },
  { other: "delete", handle: "apply" },
  { other: "apply", handle: "apply" },
  { other: "apply", handle: "copy" },
  { other: "delete", handle: "delete" },
  { other: "apply", handle: "delete" },
  { other: "apply", handle: "apply" },
  { other: "apply", handle: "delete" },
] as const;

/**
 * Makes conditional writes right after another client has made their revision stale, without a read
 * in between.
 */
export function writeWithStaleRevision(): Step {
  return step(async (scenario, random) => {
    for (const action of ["replaces", "removes", "changes and changes back"])
      for (const verb of ["replace", "delete", "create"] as const) {
        const [ref] = random.some(
          scenario.population.refs.filter((each) => scenario.supports(verb, each)),
          1,
        );
        if (ref === undefined || (verb === "create" && action !== "replaces")) continue;
        const revision = () => scenario.model.present.get(referenceKey(ref))?.revision ?? "absent";
        const own = scenario.change(random, ref, 0);
        const what = `a conditional ${verb} of ${describeReference(ref)}, which another client ${verb === "create" ? "creates" : action} first`;
        scenario.record(what);
        await (verb === "create" ? scenario.delete(ref) : scenario.write(own));
        const ifRevision = revision();
        const write = scenario.change(random, ref, verb === "delete" ? 1 : 0);
        await externalWrite(scenario, scenario.change(random, ref, action === "removes" ? 1 : 0));
        if (action.endsWith("back")) await externalWrite(scenario, own);
        const isGone = verb === "delete" && action === "removes";
        await scenario.assertRejected(
          what,
          scenario.issue(write, { ifRevision }),
          isGone ? ["conflict", "not_found"] : ["conflict"],
        );
        await catchUp(scenario);
        await verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind));
        if (
          verb !== "create" &&
          !isGone &&
          scenario.supports(action === "removes" ? "create" : verb, ref)
        )
          await scenario.write(
            write,
            withRevision(revision(), true, " with the revision from the other client's change"),
          );
      }
  });
}

/**
 * After each change by another client, the handle applies its own last body, applies the other
 * client's body, or deletes.
 */
export function writeAfterExternalChange(): Step {
  return step(async (scenario, random) => {
    const ref = scenario.ref(random);
    const own = scenario.change(random, ref, 0);
    for (const { other, handle } of externalRounds) {
      const theirs = scenario.change(random, ref, other === "delete" ? 1 : 0);
      const isCopy = handle === "copy" && keepsBytes(scenario.capabilities, ref.kind);
      scenario.record(
        `another client ${theirs.entry ? "writes" : "removes"} ${describeReference(ref)}; then the handle writes it`,
      );
      await externalWrite(scenario, theirs);
      await catchUp(scenario);
      await (handle === "delete" ? scenario.delete(ref) : scenario.write(isCopy ? theirs : own));
    }
  });
}

/**
 * Another client and the handle replace one resource in turn. A late external change then surfaces
 * in a later round.
 */
export function alternateWithExternalWrites({ times = 1 }: { readonly times?: number } = {}): Step {
  return sizedStep(times, async (scenario, random, size) => {
    const ref = scenario.ref(random);
    scenario.record(
      `another client replaces ${describeReference(ref)}, and the handle replaces it immediately afterwards, ${plural(size, "time")}`,
    );
    for (let i = 0; i <= size; i++) {
      if (i > 0) await externalWrite(scenario, scenario.change(random, ref, 0));
      await scenario.write(scenario.change(random, ref, 0));
      await verifyGet(scenario, ref, scenario.format(random, ref.kind));
      await verifyList(scenario, ref.kind, undefined, scenario.format(random, ref.kind));
    }
  });
}

/** The handle and another client concurrently write `count` separate resources each. */
export function writeAlongsideExternalClient({
  count = 1,
}: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    scenario.record(
      `the handle and another client each write ${size} separate resources concurrently`,
    );
    const writes = scenario.plan(random, manyRefs(scenario, 2 * size));
    await Promise.all([
      scenario.writeAll(writes.slice(size), 1),
      externalWriteAll(scenario, writes.slice(0, size), 1),
    ]);
    await runStep(verifyAllHandles(), scenario, random);
  });
}

/**
 * Another client creates resources during a restore. Each may or may not remain, but reads and
 * watches must agree.
 */
export function createExternallyDuringRestore({
  count = 1,
}: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (scenario.capabilities.reads !== "linearizable")
      return scenario.skipStep(needs.linearizable);
    const built = buildSnapshot(scenario, random, size);
    scenario.record(`restore ${built.text} while another client creates ${size} others`);
    const writes = scenario.plan(
      random,
      manyRefs(scenario, size).map((ref) => ({
        ...ref,
        name: `${ref.name}-${scenario.model.log.length}`,
      })),
    );
    let isRestoring = true;
    const restoring = scenario
      .awaitLongCall("restore", scenario.backend.restore(built.bytes))
      .finally(() => (isRestoring = false));
    async function writeMeanwhile(): Promise<void> {
      for (const write of writes) {
        // A restore may keep other writers out, as a mix does, but only until it has ended.
        const mayBeRefused = isRestoring;
        try {
          await externalWrite(scenario, write);
        } catch (error) {
          const isRefusal = BackendError.is(error, "unavailable") && error.retryable;
          if (!mayBeRefused || !isRefusal) throw error;
          await restoring;
          await externalWrite(scenario, write);
        }
      }
    }
    await Promise.all([restoring, writeMeanwhile()]);
    scenario.model.restore(built.entries);
    await learnOutcome(
      scenario,
      new Map(writes.map(({ ref, entry }) => [referenceKey(ref), [undefined, entry]])),
      "a restore",
    );
    await verifyState(scenario, random);
  });
}

/**
 * Another client writes, and the model is not updated: a backend without `externalWrites` must show
 * none of it.
 */
export function writeExternallyUnseen(): Step {
  return step(async (scenario, random) => {
    scenario.record(
      "another client replaces a resource and creates one, which the handle must not show",
    );
    const ref = scenario.ref(random);
    for (const each of [ref, { ...ref, name: "theirs" }])
      await (await scenario.externalWriter()).put(scenario.bodies.fresh(random, each).envelope);
    await verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind));
  });
}
