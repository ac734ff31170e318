/** Mutants that mishandle other clients' writes in one special case. */

import type { Subject } from "@engenho/conformance";
import {
  decodeEnvelope,
  type Expected,
  referenceKey,
  type ResourceRef,
  type Revision,
  type WatchEvent,
} from "@engenho/sdk";
import type { Bug } from "../subjects/bug.ts";
import {
  followed,
  type FollowedBug,
  type FollowedChanges,
  type FollowedDriver,
} from "../subjects/followed-memory.ts";
import { type FollowedSystem, isExternal } from "../subjects/followed-system.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { distorting, opening, watchWith } from "../subjects/watch-bug.ts";

export const externalEdgeCaseMutants: readonly Mutant[] = [
  {
    id: "theirs-compared-by-bytes",
    title: "treats a resource as unchanged after another client changed it and changed it back",
    breaks: ["EXT-008"],
    says: /changes and changes back/,
    make: followed({ driver: comparesBytes }),
  },
  {
    id: "theirs-replaced-not-resumed",
    title: "omits other clients' replaces and deletes from a resumed watch",
    breaks: ["EXT-007"],
    hangs: true,
    make: resumesCreations,
  },
  {
    id: "theirs-of-other-namespaces-late",
    title:
      "delivers other clients' writes from other namespaces, after the next change in the watched one",
    breaks: ["EXT-006"],
    make: followed({ backend: deliversElsewhereLate() }),
  },
  {
    id: "theirs-listed-over-own",
    title: "lists another client's older body instead of its own newer write",
    breaks: ["EXT-010"],
    says: /^list .*got the older body/,
    make: listsTheirs,
  },
];

/** Accepts a write with a stale revision if that revision had the same bytes as the current one. */
function comparesBytes(
  system: FollowedSystem,
  inner: FollowedDriver,
  reached: Reached,
): FollowedChanges {
  const asPresent = (ref: ResourceRef, expected: Expected): Expected => {
    const present = system.state.get(referenceKey(ref));
    const meant = envelopeOf(system, expected);
    if (present === undefined || meant === undefined || !isExternal(present.revision))
      return expected;
    const isSame = Buffer.compare(present.envelope, meant) === 0;
    if (expected === present.revision || !isSame) return expected;
    reached();
    return present.revision;
  };
  return {
    driver: {
      put: (entry, expected, signal) => inner.put(entry, asPresent(entry.ref, expected), signal),
      remove: (ref, expected, signal) => inner.remove(ref, asPresent(ref, expected), signal),
    },
  };
}

/** The envelope that was written with a revision. */
function envelopeOf({ log }: FollowedSystem, revision: Expected): Uint8Array | undefined {
  for (const event of log)
    for (const change of event.type === "changes" ? event.changes : [])
      if (change.type === "put" && change.entry.revision === revision) return change.entry.envelope;
  return undefined;
}

function resumesCreations(reached: Reached): Subject {
  const removed = new Set<string>();
  const notesRemovals: FollowedBug = (system) => ({
    outside: {
      remove: async (ref) => {
        removed.add(referenceKey(ref));
        system.remove(ref);
      },
    },
  });
  const isMissed = (event: WatchEvent): boolean =>
    (event.type === "modified" && isExternal(event.resource.revision)) ||
    (event.type === "deleted" && removed.has(referenceKey(event.resource.ref)));
  const leavesOut = distorting(async function* (events, _, { isResumed }) {
    let isMissing = isResumed;
    for await (const event of events) {
      if (!("resource" in event)) isMissing = false;
      if (isMissing && isMissed(event)) reached();
      else yield event;
    }
  });
  return followed({ backend: leavesOut, driver: notesRemovals })(reached);
}

function deliversElsewhereLate(): Bug {
  return opening(async (inner, [kind, namespace, format, options], reached) => {
    const requested = await inner.watch(kind, namespace, format, options);
    if (namespace === undefined) return requested;
    await requested.close();
    const watch = await inner.watch(kind, undefined, format, options);
    const late = async function* (): AsyncGenerator<WatchEvent> {
      const elsewhere: WatchEvent[] = [];
      for await (const event of watch) {
        const isElsewhere = "resource" in event && event.resource.ref.namespace !== namespace;
        if (!isElsewhere) yield event;
        else if (isExternal(event.resource.revision)) elsewhere.push(event);
        if (isElsewhere || !("resource" in event) || elsewhere.length === 0) continue;
        reached();
        yield* elsewhere.splice(0);
      }
    };
    return watchWith(watch, late());
  });
}

function listsTheirs(reached: Reached): Subject {
  const theirs = new Map<Revision, Uint8Array>();
  const notesOverwritten: FollowedBug = (system, inner) => ({
    driver: {
      put: async (entry, ...rest) => {
        const present = system.state.get(referenceKey(entry.ref));
        const written = (await inner.put(entry, ...rest)) ?? {};
        if (present !== undefined && isExternal(present.revision) && written.revision !== undefined)
          theirs.set(written.revision, present.envelope);
        return written;
      },
    },
  });
  const lists: Bug = (inner) => ({
    list: async (kind, namespace, format, options) => {
      const { items, cursor } = await inner.list(kind, namespace, format, options);
      const shown = items.map((item) => {
        const envelope = theirs.get(item.revision);
        const before = envelope && decodeEnvelope(envelope);
        if (before?.format !== format) return item;
        reached();
        return { ...item, body: before.payload };
      });
      return { items: shown, cursor };
    },
  });
  return followed({ backend: lists, driver: notesOverwritten })(reached);
}
