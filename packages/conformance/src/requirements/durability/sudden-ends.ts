/** DUR: what a sudden end leaves of writers, large bodies, refused writes, revisions and cursors. */

import { fail } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import { maxBodyBytesOf } from "../../harness/kind-claims.ts";
import { longestValue } from "../../harness/large-manifests.ts";
import { restores } from "../../harness/snapshot-claims.ts";
import {
  climb,
  fall,
  kill,
  load,
  mark,
  refuse,
  resume,
  scriptedWith,
  spoil,
} from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { openEnding } from "./moments.ts";
import { durabilityMust } from "./must.ts";
import { perform, stateOf, type Write } from "./store-state.ts";

export const durabilitySuddenEndRequirements: readonly Requirement[] = [
  durabilityMust({
    id: "DUR-003",
    title: "However large a body is, a sudden end leaves the old one or the new one, whole.",
    why: "What is larger than a page, a chunk or a row takes another way than small bodies, and that way is seldom tried.",
    fix: "Store the parts first and let one write, the last, make them the resource.",
    check: largeBodiesAreOldOrNew,
  }),
  durabilityMust({
    id: "DUR-004",
    title: "A write that was refused is not there after a sudden end.",
    why: "A caller that was told `conflict` has written something else; the refused body must not come back behind its back.",
    fix: "Check before anything reaches a log or a queue that is read again after a crash.",
    check: scriptedWith("crash", refuse, [spoil, 3], kill),
    appliesTo: (capabilities) => capabilities.preconditions.length > 0 || restores(capabilities),
  }),
  durabilityMust({
    id: "DUR-006",
    title:
      "No revision from before a sudden end is given out again after it, and none is taken for a resource that has changed since.",
    why: "A counter that is saved at `close` begins again where it was, and a client's old revision fits a newer change.",
    fix: "Store the counter with each write, or begin each opening with a fresh random part.",
    check: scriptedWith("crash", [climb, 3], kill, [climb, 3], fall, kill, [climb, 3]),
  }),
  durabilityMust({
    id: "DUR-007",
    title:
      "A watch since a cursor from before a sudden end delivers what was missed, or a `reset` and the present state; it never leaves a gap.",
    why: "A controller resumes from the cursor that it has kept, and cannot know that the store had crashed in between.",
    fix: "Put something into cursors that is new at every opening, and answer one of another opening with a `reset`.",
    check: scriptedWith("crash", climb, mark, [load, 4], kill, [climb, 8], [resume, 2]),
    appliesTo: ({ verbs }) => verbs.includes("watch"),
  }),
];

/** As large as a body may be, up to so many bytes: more than one block, page or chunk of any usual system. */
const largeBytes = 1_048_576;

async function largeBodiesAreOldOrNew(context: CheckContext): Promise<void> {
  const { backend, capabilities } = context;
  const size = Math.min(largeBytes, maxBodyBytesOf(capabilities, fixturesOf(backend).kind));
  const length = longestValue(backend, "large", size);
  const values = ["a", "b"].map((letter) => letter.repeat(length));
  const large = (value: string): Write => ({ verb: "apply", name: "large", value });
  for (const [round, value] of values.entries()) {
    const what = round === 0 ? "creating a large resource" : "replacing a large resource";
    const old = values[round - 1];
    const { store, lastWrite } = await openEnding(context, "crash");
    if (old !== undefined) await perform(store.backend, large(old));
    for (const { end, isAcknowledged } of await lastWrite(
      () => perform(store.backend, large(value)),
      what,
    )) {
      const when = `after a sudden end ${isAcknowledged ? "behind" : "while"} ${what}`;
      const found = (await stateOf(end.backend, when)).get("large");
      if (found !== value && (isAcknowledged || found !== old))
        fail(
          `the large resource is ${isAcknowledged ? "not the new one" : "neither old nor new"} ${when}`,
        );
      await end.discard();
    }
    await store.discard();
  }
}
