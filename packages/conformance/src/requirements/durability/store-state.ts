/**
 * The states of the exhaustive crash checks: each resource's value by name. These checks branch at
 * every write and crash point, so their states are immutable values. The scenarios' model follows a
 * single timeline.
 */

import { BackendError, encodeSnapshot, type Resource, type StoreBackend } from "@engenho/sdk";
import { assertEqual, assertResolves, fail, rejection } from "../../checks/assertions.ts";
import { fixturesOf, type Manifest } from "../../checks/fixtures/fixtures.ts";
import { snapshotEntry } from "../../checks/fixtures/snapshot-entry.ts";
import { assertKept } from "../../checks/kept-fields.ts";
import { assertStillWorks } from "../../checks/still-works.ts";
import type { Instance } from "../../stores/context.ts";
import { blaming, treatAsResult } from "../../stores/history/suspects.ts";

/** The value of each existing resource, by name. */
export type State = ReadonlyMap<string, string>;

/** One write in this model. */
export type Write =
  | { readonly verb: "apply"; readonly name: string; readonly value: string }
  | { readonly verb: "delete"; readonly name: string }
  | { readonly verb: "restore"; readonly state: State };

/** The state after a write. */
export function afterWrite(before: State, write: Write): State {
  if (write.verb === "restore") return write.state;
  const after = new Map(before);
  if (write.verb === "apply") after.set(write.name, write.value);
  else after.delete(write.name);
  return after;
}

/** Makes the write on a backend. */
export async function perform(backend: StoreBackend, write: Write): Promise<void> {
  if (write.verb === "restore") await backend.restore(snapshotOf(backend, write.state));
  else if (write.verb === "delete") await backend.delete(manifestOf(backend, write.name).ref);
  else {
    const { format, body } = manifestOf(backend, write.name, write.value);
    await backend.apply(format, body);
  }
}

/** Describes a write for messages: "apply a". */
export function nameOf(write: Write): string {
  return write.verb === "restore" ? "restore" : `${write.verb} ${write.name}`;
}

/** Reads the store's state. Fails if a body was never written or `resourceCount` disagrees. */
export async function stateOf(backend: StoreBackend, what: string): Promise<State> {
  const { kind, format } = fixturesOf(backend);
  const { items } = await assertResolves(backend.list(kind, undefined, format), `list ${what}`);
  const state = blaming(items, () => stateOfItems(backend, items, what));
  treatAsResult(state, items);
  assertEqual(backend.resourceCount(), state.size, `resourceCount ${what}`);
  return state;
}

function stateOfItems(backend: StoreBackend, items: readonly Resource[], what: string): State {
  const fixtures = fixturesOf(backend);
  const state = new Map<string, string>();
  for (const item of items) {
    const value = fixtures.valueOf(item) ?? fail(`${item.ref.name} has an unreadable body ${what}`);
    const applied = manifestOf(backend, item.ref.name, value);
    assertKept(backend.capabilities, applied, item, `${item.ref.name} ${what}`);
    state.set(item.ref.name, value);
  }
  return state;
}

/** Describes a state for messages: "a=1, b=2". Equal states give equal strings. */
function showState(state: State): string {
  const pairs = [...state].map(
    ([name, value]) =>
      `${name}=${value.replaceAll(/a{40,}|b{40,}/g, (run) => `${run[0]}×${run.length}`)}`,
  );
  return pairs.length === 0 ? "no resources" : pairs.sort().join(", ");
}

/** Fails unless the state is one of the expected ones. */
export function assertState(actual: State, expected: readonly State[], what: string): void {
  const isIt = (state: State): boolean =>
    state.size === actual.size && [...state].every(([name, value]) => actual.get(name) === value);
  if (expected.some(isIt)) return;
  const wanted = [...new Set(expected.map(showState))];
  blaming(actual, () => fail(`${what}: expected ${wanted.join(" or ")}, got ${showState(actual)}`));
}

function manifestOf(backend: StoreBackend, name: string, value = "0"): Manifest {
  return fixturesOf(backend).manifest({ name, value });
}

/** The snapshot of a store in this state. */
export function snapshotOf(backend: StoreBackend, state: State): Uint8Array {
  const manifests = [...state].map(([name, value]) => manifestOf(backend, name, value));
  return encodeSnapshot(manifests.map(snapshotEntry));
}

/** What else to check in a crash image. Each costs an open. */
interface FurtherChecks {
  /** Whether to check that the store still does its whole job. */
  readonly probes: boolean;
  /** Whether to reopen it, because a record appended after a torn one is lost only then. */
  readonly reopens: boolean;
}

/** Fails unless a crash image accepts this write. */
export async function assertAcceptsWrite(
  end: Instance,
  write: Write,
  before: State,
  when: string,
  { probes, reopens }: FurtherChecks,
): Promise<void> {
  const [what, after] = [`a new "${nameOf(write)}" ${when}`, afterWrite(before, write)];
  const writing = perform(end.backend, write);
  const isGone = BackendError.is((await rejection(writing))?.value, "not_found");
  if (write.verb !== "delete" || !isGone) await assertResolves(writing, what);
  assertState(await stateOf(end.backend, what), [after], `the resources after ${what}`);
  if (probes) await assertStillWorks(end, when);
  if (!reopens) return;
  const again = `on reopening after ${what}`;
  const reopened = await assertResolves(end.reopen(), `reopening after ${what}`);
  assertState(await stateOf(reopened, again), [after], `the resources ${again}`);
}
