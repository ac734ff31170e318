/**
 * Random chains of snapshots, copies and restores between clusters, stores that only keep data, and
 * mixes of both. The model knows where each copy's data was looked for, and which Jobs have run.
 */

import { mix } from "@engenho/faces";
import {
  createBackend,
  createInMemoryBackend,
  decodeEnvelope,
  decodeSnapshot,
  referenceKey,
  type ResourceRef,
  type StoreBackend,
  type StoredEntry,
  wrapBackend,
} from "@engenho/sdk";
import {
  decodeSnapshotFile,
  encodeSnapshotFile,
  scopeOf,
  snapshotWithFacts,
  withFacts,
} from "@engenho/sdk/internal";
import * as fc from "fast-check";
import { expect, test } from "vitest";

const kinds = ["ConfigMap", "Job", "Secret"];
const namespaces = ["a", "b", "c"];
const placeOf = ({ kind, namespace }: Pick<ResourceRef, "kind" | "namespace">) =>
  `${kind} ${namespace}`;
const everywhere = kinds.flatMap((kind) => namespaces.map((namespace) => `${kind} ${namespace}`));

/** One system. Each Job that it is given starts at once. */
class Cluster {
  readonly entries = new Map<string, StoredEntry>();
  readonly finished = new Set<string>();
  readonly started: string[] = [];

  open(rights: readonly string[]): Promise<StoreBackend> {
    const maySee = (place: Pick<ResourceRef, "kind" | "namespace">) =>
      rights === everywhere || rights.includes(placeOf(place));
    const scope = scopeOf([{ kinds, namespaces }], maySee);
    return createBackend(
      {
        load: async () => ({
          entries: [...this.entries.values()].filter(({ ref }) => maySee(ref)),
        }),
        put: async (entry) => {
          const key = referenceKey(entry.ref);
          this.entries.set(key, entry);
          this.finished.delete(key);
          if (entry.ref.kind === "Job") this.started.push(idOf(entry));
        },
        remove: async (ref) => void this.entries.delete(referenceKey(ref)),
        live: async () => ({ ready: null, reason: null, object: {} }),
        snapshotFacts: (entries) => ({
          ...(scope && { scope }),
          finished: entries
            .map(({ ref }) => ref)
            .filter((ref) => this.finished.has(referenceKey(ref))),
        }),
        close: async () => {},
      },
      { name: "cluster" },
    );
  }
}

/** Every apply has its own id, which its copies share. */
function idOf({ envelope }: Pick<StoredEntry, "envelope">): string {
  return JSON.parse(Buffer.from(decodeEnvelope(envelope).payload).toString()).spec.id;
}

const keptOpen = (store: StoreBackend) => wrapBackend(store, { close: async () => {} });

/** Keeps the bytes that it is given, like a backend that has never heard of facts. */
async function plainStore(): Promise<StoreBackend> {
  const inner = await createInMemoryBackend();
  let record: Uint8Array | undefined;
  const plain = wrapBackend(inner, {
    snapshot: async () => record ?? inner.snapshot(),
    restore: (bytes) => inner.restore((record = bytes)),
  });
  return withFacts(plain);
}

/** A store of the model. Where `cluster` holds a kind, `data` does not. */
interface Site {
  readonly cluster?: Cluster;
  readonly clusterKinds: readonly string[];
  readonly data?: StoreBackend;
  readonly takesApplies: boolean;
  /** Where the content of `data` was looked for. Undefined until it is filled. */
  seen?: readonly string[];
  /** The Jobs in `data` that had finished in their source. */
  done: Set<string>;
}

async function sites(): Promise<Site[]> {
  const site = (fields: Partial<Site>): Site => ({
    clusterKinds: [],
    takesApplies: true,
    done: new Set(),
    ...fields,
  });
  const memory = () => createInMemoryBackend();
  const routes = [{ kinds: ["Secret"], backend: await memory() }];
  return [
    site({ cluster: new Cluster(), clusterKinds: kinds }),
    site({ cluster: new Cluster(), clusterKinds: kinds }),
    site({ cluster: new Cluster(), clusterKinds: ["Job"], data: await memory() }),
    site({ data: await memory() }),
    site({ data: await mix({ routes, otherwise: await memory() }) }),
    site({ data: await plainStore(), takesApplies: false }),
  ];
}

async function open({ cluster, clusterKinds, data }: Site, rights = everywhere) {
  if (cluster === undefined) return keptOpen(data as StoreBackend);
  const backend = await cluster.open(rights);
  if (data === undefined) return backend;
  return mix({ routes: [{ kinds: clusterKinds, backend }], otherwise: keptOpen(data) });
}

async function contentOf(site: Site) {
  await using store = await open(site);
  return decodeSnapshot(await store.snapshot());
}

const index = fc.nat(5);
const someRights = fc.oneof(fc.constant(everywhere), fc.subarray(everywhere, { minLength: 3 }));
const reference = fc.record(
  {
    kind: fc.constantFrom(...kinds, "Job"),
    namespace: fc.constantFrom(...namespaces),
    name: fc.constantFrom("x", "y"),
  },
  { noNullPrototype: true },
);
const step = fc.oneof(
  fc.record({
    do: fc.constant("apply" as const),
    to: index,
    refs: fc.array(reference, { minLength: 2 }),
  }),
  fc.record({ do: fc.constant("finish" as const), to: fc.nat(2) }),
  fc.record({ do: fc.constant("snapshot" as const), from: index, rights: someRights }),
  fc.record({ do: fc.constant("restore" as const), to: index, file: fc.nat() }),
  fc.record({ do: fc.constant("copy" as const), from: index, to: index, rights: someRights }),
);

/** A snapshot file, and what the model knows of it. */
interface Backup {
  readonly file: Uint8Array;
  readonly seen: readonly string[];
  readonly done: ReadonlySet<string>;
}

const isInCluster = (site: Site, place: string) =>
  site.clusterKinds.some((kind) => place.startsWith(`${kind} `));

async function backUp(site: Site, rights: string[]): Promise<Backup | undefined> {
  await using store = await open(site, rights);
  const { bytes, facts } = await snapshotWithFacts(store);
  // The command refuses an empty source.
  if (decodeSnapshot(bytes).length === 0) return undefined;
  const seen = everywhere.filter((place) =>
    (isInCluster(site, place) ? rights : (site.seen ?? everywhere)).includes(place),
  );
  const finished = [...(site.cluster?.entries ?? [])].filter(([key]) =>
    site.cluster?.finished.has(key),
  );
  const done = new Set(site.cluster ? finished.map(([, entry]) => idOf(entry)) : site.done);
  return { file: Buffer.concat(encodeSnapshotFile(bytes, facts)), seen, done };
}

const counts = { kept: 0, deleted: 0, skipped: 0, started: 0 };

async function restore(site: Site, { file, seen, done }: Backup): Promise<void> {
  const { bytes, facts } = decodeSnapshotFile(file);
  const wanted = decodeSnapshot(bytes);
  const before = await contentOf(site);
  site.cluster?.started.splice(0);
  {
    await using store = await open(site);
    await store.restore(bytes, { facts });
  }
  const after = new Map((await contentOf(site)).map((entry) => [referenceKey(entry.ref), entry]));
  const wantedKeys = new Set(wanted.map(({ ref }) => referenceKey(ref)));
  const lacking = before.filter(({ ref }) => !wantedKeys.has(referenceKey(ref)));
  const kept = lacking.filter(({ ref }) => after.has(referenceKey(ref)));

  const unseen = lacking.filter(({ ref }) => !seen.includes(placeOf(ref)));
  expect(kept, "nothing is deleted unless the source looked there").toEqual(
    expect.arrayContaining(unseen),
  );
  const repeated = site.cluster?.started.filter((id) => done.has(id)) ?? [];
  expect(repeated, "no finished work starts again").toEqual([]);
  // A store may claim less than the model knows, but a source that saw everything keeps nothing.
  expect(facts.scope === undefined ? kept : []).toEqual([]);
  const written = wanted.filter((entry) => site.cluster === undefined || !done.has(idOf(entry)));
  expect(written.map(({ ref }) => after.get(referenceKey(ref)))).toEqual(written);
  counts.skipped += wanted.length - written.length;
  counts.kept += unseen.length;
  counts.deleted += lacking.length - kept.length;
  counts.started += site.cluster?.started.length ?? 0;

  const keptInData = kept.filter(({ ref }) => !isInCluster(site, placeOf(ref)));
  site.seen = keptInData.length === 0 ? seen : [...seen, ...(site.seen ?? everywhere)];
  const ids = (entries: typeof kept) => entries.map(idOf);
  site.done = new Set([
    ...ids(kept).filter((id) => site.done.has(id)),
    ...ids(wanted).filter((id) => done.has(id)),
  ]);
}

test("no chain of backups deletes what its source has not seen, or repeats finished work", async () => {
  const property = fc.property(fc.array(step, { minLength: 25, maxLength: 40 }), async (steps) => {
    const all = await sites();
    const at = (number: number) => all[number] as Site;
    const files: Backup[] = [];
    let applies = 0;
    for (const next of steps) {
      if (next.do === "apply" && at(next.to).takesApplies) {
        await using store = await open(at(next.to));
        for (const { kind, ...metadata } of next.refs) {
          const manifest = { apiVersion: "v1", kind, metadata, spec: { id: `${applies++}` } };
          await store.apply("json", Buffer.from(JSON.stringify(manifest)));
        }
      } else if (next.do === "finish") {
        const cluster = at(next.to).cluster as Cluster;
        for (const [key, { ref }] of cluster.entries)
          if (ref.kind === "Job") cluster.finished.add(key);
      } else if (next.do === "restore" && files.length > 0) {
        await restore(at(next.to), files[next.file % files.length] as Backup);
      } else if (next.do === "snapshot" || next.do === "copy") {
        const backup = await backUp(at(next.from), next.rights);
        if (backup !== undefined && next.do === "copy") await restore(at(next.to), backup);
        else if (backup !== undefined) files.push(backup);
      }
    }
  });
  const numRuns = process.env["SOAK"] === "true" ? 1_500 : 60;
  await fc.assert(property, { seed: Number(process.env["SEED"]), numRuns });
  for (const [what, count] of Object.entries(counts)) expect(count, what).toBeGreaterThan(10);
}, 600_000);
