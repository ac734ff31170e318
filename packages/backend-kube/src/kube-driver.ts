/** The driver over a kube-apiserver. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, type Driver, type StoreChange } from "@engenho/sdk";
import { definitionKind, mayBeCustom } from "./api/served-kinds.ts";
import { restored } from "./feed.ts";
import { ObjectClient } from "./object-client.ts";
import { appliedManifest, versionOf } from "./objects/applied-manifest.ts";
import { liveState } from "./objects/live-state.ts";
import { packEnvelope } from "./objects/marks.ts";
import type { Sources } from "./sources.ts";
import type { StoreParts } from "./store-parts.ts";

/** Every user may poll discovery, while few may watch definitions. */
const discoveryMs = 3_000;

/** A restore writes first what other objects need, and last what could refuse them. */
const ranks = new Map([
  ["Namespace", 0],
  [definitionKind, 0],
  ["MutatingWebhookConfiguration", 2],
  ["ValidatingWebhookConfiguration", 2],
]);

export function kubeDriver(sources: Sources, parts: StoreParts): Driver {
  const { client, feed, writing, timeoutMs } = parts;
  /** Whether the watches begin where a list has just ended. */
  let isFresh = false;
  /** Until then, a definition that this handle has applied may still come into force. */
  let definingUntil = 0;
  return {
    async load(signal) {
      // A position of its own: a caller that waits for a change goes on when readers see what is found here.
      const position = ++feed.position;
      isFresh = false;
      await sources.discover(signal);
      const found: StoreChange[][] = [];
      await Promise.all(sources.all.map((each) => each.load((some) => found.push(some), signal)));
      isFresh = true;
      const entries = found.flat().flatMap((each) => ("entry" in each ? [each.entry] : []));
      const damaged = found.flat().flatMap((each) => ("damaged" in each ? [each.damaged] : []));
      return { position, entries, damaged, consistent: true };
    },

    async changes(from, signal) {
      const [newest] = sources.all.sort((a, b) => Number(b.version - a.version));
      const isRestored = !isFresh && (await newest?.isAheadOfServer(signal));
      isFresh = false;
      const events = feed.open(signal);
      // The watches report an outage.
      const polling = setInterval(() => void sources.discover(signal).catch(() => {}), discoveryMs);
      feed.signal.addEventListener("abort", () => clearInterval(polling));
      // What was emitted and not taken, or listed by a load that has failed, is not emitted again.
      if (isRestored || from !== feed.position)
        feed.gap(isRestored ? restored : "changes were missed");
      for (const source of sources.all) void source.follow();
      return events;
    },

    async put(entry, expected) {
      const manifest = appliedManifest(entry);
      if (entry.ref.kind === definitionKind) definingUntil = performance.now() + timeoutMs;
      for (let attempt = 1; ; attempt++) {
        writing.set(entry.revision, { entry, manifest });
        try {
          const source = await sources.of(entry.ref);
          if (source.version === 0n) await source.checkListable();
          return await new ObjectClient(source, entry.ref, parts).apply(entry, manifest, expected);
        } catch (error) {
          if (!isNotServed(error) || (attempt > 1 && performance.now() > definingUntil))
            throw error;
        } finally {
          writing.delete(entry.revision);
        }
        if (attempt > 1) await sleep(100);
        await sources.discover();
      }
    },

    remove: async (ref, expected, _signal, options) =>
      new ObjectClient(await sources.of(ref), ref, parts).remove(expected, options?.wait ?? true),

    async apiResources(signal) {
      return (await sources.discover(signal)).map((served) => ({
        group: served.group,
        versions: served.versions,
        kind: served.objectKind,
        referenceKind: served.kind,
        plural: served.plural,
        singular: served.singular ?? "",
        shortNames: served.shortNames ?? [],
        categories: served.categories ?? [],
        namespaced: served.isNamespaced,
      }));
    },

    async sync(signal) {
      await sources.discover(signal);
      const conditions = await Promise.all(sources.all.map((source) => source.caughtUp(signal)));
      return feed.until(() => conditions.every((holds) => holds()));
    },

    async syncResource(ref, signal) {
      const source = await sources.of(ref);
      const object = new ObjectClient(source, ref, parts);
      let found = await object.look(signal);
      // A version that is served no longer is a 404 too.
      if (found === undefined && source.known(ref) && mayBeCustom(source.kind.group))
        found = await sources.discover(signal).then(() => object.look(signal));
      return found?.isOwn ? feed.until(() => source.version >= found.version) : undefined;
    },

    async live(ref, signal) {
      const object = await new ObjectClient(await sources.of(ref), ref, parts).get(signal);
      return object && liveState(object);
    },

    async check(entry, snapshot) {
      const manifest = appliedManifest(entry);
      packEnvelope(entry.envelope);
      try {
        versionOf(manifest, (await sources.of(entry.ref)).kind);
      } catch (error) {
        const [group = ""] = (manifest.get("apiVersion") as string).split("/");
        // A restore may bring the definition along. An apply waits in `put` for one that is coming into force.
        const isDefined = snapshot?.some(
          ({ ref }) => ref.kind === definitionKind && ref.name.endsWith(`.${group}`),
        );
        if (!isNotServed(error) || !mayBeCustom(group) || isDefined === false) throw error;
      }
    },

    restoreOrder: ({ kind }) => ranks.get(kind) ?? 1,
    diagnostics: () => ({ endpoint: client.host }),

    async close() {
      feed.close();
      client.close();
    },
  };
}

/** Whether an apply was refused because the server lacks its kind or version. */
function isNotServed(error: unknown): boolean {
  if (!BackendError.is(error)) return false;
  return error.code === "not_found" || error.field === "kind" || error.field === "apiVersion";
}
