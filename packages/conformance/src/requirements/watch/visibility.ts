/** WATCH: what an event promises about the store. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { assert, assertBytes, fail, rejection, show } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import { keepsBytes } from "../../harness/kind-claims.ts";
import { recordWatch } from "../../harness/watch-recorder.ts";
import { calm, climb, fall, follow, scripted } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { watchMust } from "./must.ts";

export const watchVisibilityRequirements: readonly Requirement[] = [
  watchMust({
    id: "WATCH-027",
    title:
      "The bodies that a watch delivers are the reader's: overwriting one changes neither the store nor what another watch delivers.",
    why: "One reader that changes a body in place would change what all others see.",
    fix: "Make a body for each event and watch.",
    check: bodiesAreTheReaders,
  }),
  watchMust({
    id: "WATCH-028",
    title: "As soon as an event is read, `get` shows what it shows, or something newer.",
    why: "A controller reads what it was told about, and would undo the change if it saw the old state.",
    fix: "Update what reads use before the watches are told.",
    check: scripted(calm, follow, [climb, 10], fall),
    appliesTo: ({ verbs }) => verbs.includes("get"),
  }),
  watchMust({
    id: "WATCH-030",
    title: "An event announces only what survives a sudden end of the process.",
    why: "A reader would act on, and pass on, a change that a restart takes back.",
    fix: "Tell the watches after the write is as durable as claimed, not while it is buffered.",
    check: eventsAreDurable,
    appliesTo: ({ durability }) => durability !== "none",
  }),
];

/** Once in the initial state, once live. */
async function bodiesAreTheReaders({ backend }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const open = () => recordWatch(backend, fixtures.kind, undefined, fixtures.format);
  const before = fixtures.manifest({ name: "shared", value: "before" });
  const after = fixtures.manifest({ name: "shared", value: "after" });
  await backend.apply(before.format, before.body);
  const [first, second] = [await open(), await open()];
  for (const step of ["initial", "live"]) {
    if (step === "live") await backend.apply(after.format, after.body);
    const mine = (await first.nextChange(`the first watch, ${step}`)).resource.body;
    const original = new Uint8Array(mine); // the slice of a Buffer would be no copy
    mine.fill(0x21);
    const theirs = (await second.nextChange(`the second watch, ${step}`)).resource.body;
    assertBytes(
      theirs,
      original,
      `${step} body in another watch, after a reader has overwritten its own`,
    );
    const stored = await backend.get(after.ref, after.format);
    assertBytes(
      stored.body,
      original,
      `stored body after a reader has overwritten its ${step} one`,
    );
  }
}

/** The process ends when the event is read, which may be before the write has resolved. */
async function eventsAreDurable({ backend, capabilities, crash }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const versions = [1, 2].map((value) => fixtures.manifest({ name: "announced", value }));
  const recorder = await recordWatch(backend, fixtures.kind, undefined, fixtures.format);
  await recorder.initialState("a watch");
  const afterEvent = async (): Promise<StoreBackend> => {
    await recorder.nextChange("a watch beside a writer");
    return crash();
  };
  for (const { ref, format, body } of versions) {
    const [, survivor] = await Promise.all([backend.apply(format, body), afterEvent()]);
    const kept = await rejection(survivor.get(ref, format));
    if (kept !== undefined) fail(`a resource is lost after its event: ${show(kept.value)}`);
    if (!keepsBytes(capabilities, ref.kind)) continue;
    assertBytes(
      (await survivor.get(ref, format)).body,
      body,
      "body that survives, after the event of its write",
    );
  }
  const { ref, format } = fixtures.manifest({ name: "announced" });
  const [, survivor] = await Promise.all([backend.delete(ref), afterEvent()]);
  const kept = await rejection(survivor.get(ref, format));
  assert(
    BackendError.is(kept?.value, "not_found"),
    "a resource is there again after its deleted event",
  );
}
