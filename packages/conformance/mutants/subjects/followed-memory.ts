/**
 * A subject whose drivers follow the change stream of an in-memory system that other clients also
 * write to.
 */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { OutsideWriter, Subject } from "@engenho/conformance";
import {
  BackendError,
  type Capabilities,
  createBackend,
  decodeEnvelope,
  type Driver,
  type Expected,
  type FeedEvent,
  referenceKey,
  type ResourceRef,
} from "@engenho/sdk";
import { bodyLimit } from "./body-limit.ts";
import { type Bug, withBug } from "./bug.ts";
import { type Connection, FollowedSystem } from "./followed-system.ts";
import type { Reached } from "../mutant.ts";

export type FollowedDriver = Driver & Required<Pick<Driver, "changes" | "sync">>;

/** A bug in the driver, or in how other clients write to the system. */
export type FollowedBug = (
  system: FollowedSystem,
  inner: FollowedDriver,
  reached: Reached,
) => FollowedChanges;

/** The members that a {@link FollowedBug} replaces. */
export interface FollowedChanges {
  readonly driver?: Partial<Driver>;
  readonly outside?: Partial<OutsideWriter>;
}

/** Where a mutant of the followed subject has its bug. */
interface FollowedBugs {
  readonly backend?: Bug;
  readonly driver?: FollowedBug;
}

/** The followed subject with a bug in every handle, in the driver below it, or in both. */
export function followed({ backend, driver }: FollowedBugs): (reached: Reached) => Subject {
  return (reached) => followedMemory({ bug: backend, driverBug: driver, reached });
}

/** Options of {@link followedMemory}: the bugs to add, and whether the driver has `sync`. */
interface FollowedParts {
  readonly bug?: Bug | undefined;
  readonly driverBug?: FollowedBug | undefined;
  readonly reached?: Reached;
  readonly hasSync?: boolean;
  /** Whether the subject has `disconnect` and `compact` hooks. */
  readonly hasOutages?: boolean;
  /** Capabilities other than `sharing`. */
  readonly capabilities?: Partial<Capabilities>;
}

/**
 * A shared subject whose handles receive each change one turn late. A store is discarded when its
 * last handle closes.
 */
export function followedMemory({
  bug = () => ({}),
  driverBug = () => ({}),
  reached = () => {},
  hasSync = true,
  hasOutages = false,
  capabilities = {},
}: FollowedParts = {}): Subject {
  const name = `followed-memory${hasSync ? "" : " without sync"}${hasOutages ? " with outages" : ""}`;
  const systems = new Map<string, FollowedSystem>();
  let opened = 0;
  const systemAt = (directory: string): FollowedSystem => {
    const system = systems.get(directory) ?? new FollowedSystem(`f${opened++}`);
    systems.set(directory, system);
    return system;
  };
  const open: Subject["open"] = async ({ directory }) => {
    const system = systemAt(directory);
    const close = async (): Promise<void> => {
      if (--system.handles === 0) systems.delete(directory);
    };
    system.handles++;
    const connection: Connection = {};
    system.connections.add(connection);
    const inner = { ...correctDriver(system, connection), close };
    const { sync, ...driver } = { ...inner, ...driverBug(system, inner, reached).driver };
    const options = {
      name,
      capabilities: { ...bodyLimit, ...capabilities, sharing: "shared" } as const,
    };
    const backend = await createBackend(hasSync ? { ...driver, sync } : driver, options);
    return withBug(backend, bug, reached);
  };
  const outside: NonNullable<Subject["outside"]> = async ({ directory }) => {
    const system = systemAt(directory);
    const writer = outsideWriter(system);
    return { ...writer, ...driverBug(system, correctDriver(system), reached).outside };
  };
  const disconnect: Subject["disconnect"] = async ({ directory }) => {
    const { promise, resolve } = Promise.withResolvers<void>();
    for (const connection of systemAt(directory).connections) connection.outage = promise;
    return async () => resolve();
  };
  const compact: Subject["compact"] = async ({ directory }) => {
    const system = systemAt(directory);
    system.compactedTo = system.log.length;
  };
  return { name, open, reopen: open, outside, ...(hasOutages && { disconnect, compact }) };
}

function outsideWriter(system: FollowedSystem): OutsideWriter {
  return {
    put: async (envelope) => {
      system.put(decodeEnvelope(envelope).ref, envelope, system.nextRevision("theirs"));
    },
    remove: async (ref) => void system.remove(ref),
  };
}

function correctDriver(system: FollowedSystem, connection: Connection = {}): FollowedDriver {
  const check = (ref: ResourceRef, expected: Expected): void => {
    const present = system.state.get(referenceKey(ref))?.revision ?? "absent";
    if (expected !== undefined && expected !== present)
      throw new BackendError("conflict", "something else is there");
  };
  return {
    load: async () => ({ entries: [...system.state.values()], position: system.position }),
    put: async ({ ref, envelope }, expected) => {
      await nextTurn();
      check(ref, expected);
      return system.put(ref, envelope);
    },
    remove: async (ref, expected) => {
      await nextTurn();
      check(ref, expected);
      return system.remove(ref);
    },
    replaceAll: async (entries) => {
      await nextTurn();
      return system.replaceAll(entries);
    },
    changes: async (from, signal) => follow(system, connection, Number(from), signal),
    sync: async () => {
      await nextTurn();
      return system.position;
    },
    close: async () => {},
  };
}

/** Delivers each event one turn late, like a network. */
async function* follow(
  system: FollowedSystem,
  connection: Connection,
  from: number,
  signal: AbortSignal,
): AsyncGenerator<FeedEvent> {
  for (let count = from; ; count++) {
    await system.beyond(count, signal);
    await nextTurn();
    if (connection.outage !== undefined) await connection.outage;
    const event = system.log[count];
    if (signal.aborted || event === undefined) return;
    if (count < system.compactedTo) {
      count = system.compactedTo - 1;
      yield { type: "gap", reason: "the change history was compacted" };
    } else yield event;
  }
}
