/** What a small store holds, as values by name: what is compared after an end. */

import { BackendError, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { assertEqual, assertResolves, fail, rejection } from "../../checkers/assertions.ts";
import type { Instance } from "../../runner/check-context.ts";
import { fixturesOf, type Manifest } from "../../fixtures/fixtures.ts";
import { assertKept } from "../../checkers/kept-fields.ts";
import { snapshotEntry } from "../../fixtures/snapshot-entry.ts";

/** The value of each resource that is there, by its name. */
export type State = ReadonlyMap<string, string>;

/** One write of a store of such resources. */
export type Write =
  | { readonly verb: "apply"; readonly name: string; readonly value: string }
  | { readonly verb: "delete"; readonly name: string }
  | { readonly verb: "restore"; readonly state: State };

/** The state behind a write. */
export function afterWrite(before: State, write: Write): State {
  if (write.verb === "restore") return write.state;
  const after = new Map(before);
  if (write.verb === "apply") after.set(write.name, write.value);
  else after.delete(write.name);
  return after;
}

/** Asks for a write. */
export async function perform(backend: StoreBackend, write: Write): Promise<void> {
  if (write.verb === "restore") await backend.restore(snapshotOf(backend, write.state));
  else if (write.verb === "delete") await backend.delete(manifestOf(backend, write.name).ref);
  else {
    const { format, body } = manifestOf(backend, write.name, write.value);
    await backend.apply(format, body);
  }
}

/** A write as it stands in a message: "apply a". */
export function nameOf(write: Write): string {
  return write.verb === "restore" ? "restore" : `${write.verb} ${write.name}`;
}

/** What is there; fails if a body is none that was ever written, or the count is another. */
export async function stateOf(backend: StoreBackend, what: string): Promise<State> {
  const fixtures = fixturesOf(backend);
  const { kind, format } = fixtures;
  const { items } = await assertResolves(backend.list(kind, undefined, format), `list ${what}`);
  const state = new Map<string, string>();
  for (const item of items) {
    const value = fixtures.valueOf(item) ?? fail(`${item.ref.name} has lost its value ${what}`);
    const applied = manifestOf(backend, item.ref.name, value);
    assertKept(backend.capabilities, applied, item, `${item.ref.name} ${what}`);
    state.set(item.ref.name, value);
  }
  assertEqual(backend.resourceCount(), state.size, `resources ${what}`);
  return state;
}

/** A state as it stands in a message: "a=1, b=2"; equal states are equal texts. */
function showState(state: State): string {
  const pairs = [...state].map(
    ([name, value]) =>
      `${name}=${value.replaceAll(/a{40,}|b{40,}/g, (run) => `${run[0]}×${run.length}`)}`,
  );
  return pairs.length === 0 ? "nothing" : pairs.sort().join(", ");
}

/** Fails unless it is one of these. */
export function assertState(actual: State, expected: readonly State[], what: string): void {
  const isIt = (state: State): boolean =>
    state.size === actual.size && [...state].every(([name, value]) => actual.get(name) === value);
  if (expected.some(isIt)) return;
  const wanted = [...new Set(expected.map(showState))];
  fail(`${what}: expected ${wanted.join(" or ")}, got ${showState(actual)}`);
}

function manifestOf(backend: StoreBackend, name: string, value = "0"): Manifest {
  return fixturesOf(backend).manifest({ name, value });
}

function snapshotOf(backend: StoreBackend, state: State): Uint8Array {
  const manifests = [...state].map(([name, value]) => manifestOf(backend, name, value));
  return encodeSnapshot(manifests.map(snapshotEntry));
}

/** Fails unless what a sudden end has left takes this write. A record behind a torn one is lost only at the next opening. */
export async function assertTakes(
  end: Instance,
  write: Write,
  before: State,
  when: string,
  reopens: boolean,
): Promise<void> {
  const [what, after] = [`${nameOf(write)} once more ${when}`, afterWrite(before, write)];
  const writing = perform(end.backend, write);
  const isGone = BackendError.is((await rejection(writing))?.value, "not_found");
  if (write.verb !== "delete" || !isGone) await assertResolves(writing, what);
  assertState(await stateOf(end.backend, what), [after], `what is there after ${what}`);
  if (!reopens) return;
  const anew = `at another opening after ${what}`;
  const reopened = await assertResolves(end.reopen(), `reopen ${anew}`);
  assertState(await stateOf(reopened, anew), [after], `what is there ${anew}`);
}
