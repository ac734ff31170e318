/** Random programs for concurrent clients, run in a random interleaving. */

import * as fc from "fast-check";
import type { ResourceRef, Revision, StoreBackend } from "@engenho/sdk";
import type { HistoryRecorder } from "../../checks/history-recorder.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";

/** One call of one client. */
interface Call {
  readonly do: "apply" | "create" | "replace" | "get" | "delete" | "deleteOver";
  /** Which of the two resources. */
  readonly on: 0 | 1;
  readonly value: number;
}

/** Calls that start together, each from its own client. */
type Group = readonly Call[];

/** Lanes that run independently. Each lane is a sequence of groups. */
export type Program = readonly (readonly Group[])[];

function laneOf(kinds: readonly Call["do"][]): fc.Arbitrary<readonly Group[]> {
  const call = fc.record({
    do: fc.constantFrom(...kinds),
    on: fc.constantFrom<Call["on"][]>(0, 0, 0, 1),
    value: fc.nat(9),
  });
  const group = fc.array(call, { minLength: 1, maxLength: 3 });
  return fc.array(group, { minLength: 1, maxLength: 5 });
}

/** Up to three lanes of arbitrary calls. */
export const anyProgram: fc.Arbitrary<Program> = fc.array(
  laneOf(["apply", "apply", "create", "replace", "get", "get", "get", "delete", "deleteOver"]),
  { minLength: 1, maxLength: 3 },
);

/** One lane that writes and two that mostly read, so that clients see a sequence of states. */
export const readingProgram: fc.Arbitrary<Program> = fc.tuple(
  laneOf(["apply", "apply", "replace", "delete"]),
  laneOf(["get", "get", "get", "get", "apply"]),
  laneOf(["get", "get", "get", "get", "delete"]),
);

/** What a program runs on. */
export interface Stage {
  /** The lanes are assigned to these handles in turn. */
  readonly backends: readonly [StoreBackend, ...StoreBackend[]];
  readonly refs: readonly [ResourceRef, ResourceRef];
  readonly recorder: HistoryRecorder;
}

/** Two resources that no other run has touched. */
export function freshRefs(backend: StoreBackend, run: number): readonly [ResourceRef, ResourceRef] {
  const fixtures = fixturesOf(backend);
  return [fixtures.ref(`run-${run}-a`), fixtures.ref(`run-${run}-b`)];
}

/** Runs every lane to completion, in the order that the scheduler picks. */
export async function runProgram(
  program: Program,
  scheduler: fc.Scheduler,
  stage: Stage,
): Promise<void> {
  const runLane = async (groups: readonly Group[], lane: number): Promise<void> => {
    const clients = [0, 1, 2].map((index) => new Client(3 * lane + index, stage));
    for (const group of groups) {
      await scheduler.schedule(Promise.resolve(), `lane ${lane}`);
      await Promise.all(group.map(async (each, index) => clients[index]?.perform(each)));
    }
  };
  await scheduler.waitFor(Promise.all(program.map(runLane)));
}

/** A client that uses only revisions that it has seen itself. */
class Client {
  readonly #id: number;
  readonly #backend: StoreBackend;
  readonly #stage: Stage;
  readonly #seen: (Revision | undefined)[] = [];

  constructor(id: number, stage: Stage) {
    this.#id = id;
    this.#backend = stage.backends[Math.floor(id / 3) % stage.backends.length] ?? stage.backends[0];
    this.#stage = stage;
  }

  async perform({ do: what, on, value }: Call): Promise<void> {
    const { recorder, refs } = this.#stage;
    const ref = refs[on];
    const { preconditions } = fixturesOf(this.#backend);
    const isDelete = what === "delete" || what === "deleteOver";
    let ifRevision: Revision | "absent" | undefined;
    if (what === "create" && preconditions.includes("create")) ifRevision = "absent";
    if (what === "replace" && preconditions.includes("replace")) ifRevision = this.#seen[on];
    if (what === "deleteOver" && preconditions.includes("delete")) ifRevision = this.#seen[on];
    const result =
      what === "get"
        ? await recorder.get(this.#id, this.#backend, ref)
        : await recorder.write(this.#id, this.#backend, {
            ref,
            value: isDelete ? undefined : `${value}`,
            ifRevision,
          });
    if ("revision" in result) this.#seen[on] = result.revision as Revision | undefined;
  }
}
