/**
 * A backend on the schema server. Each object is validated and carries its envelope in an
 * annotation.
 */

import {
  BackendError,
  createBackend,
  decodeEnvelope,
  type Driver,
  type Expected,
  type FeedEvent,
  k8sJson,
  k8sYaml,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type StoreChange,
  type StoredEntry,
  type Written,
} from "@engenho/sdk";
import { names, type StoredObject } from "./schema.ts";
import type { Listed, Step } from "./server.ts";

/** Opens the store at this URL. */
export function openSchemaStore(url: string): Promise<StoreBackend> {
  return createBackend(driverOf(url), {
    name: "schema-store",
    // A busy machine must not look like an outage, so only the suite's time limits apply.
    feedTimeoutMs: Infinity,
    capabilities: {
      durability: "process",
      formats: ["yaml", "json", "native"],
      maxBodyBytes: 65_536,
      kinds: [
        { kind: "Queue", scope: "namespaced", names },
        { kind: "Topic", scope: "namespaced", names, defaultNamespace: "default" },
        { kind: "Region", scope: "cluster", names },
      ],
    },
  });
}

function driverOf(url: string): Driver {
  return {
    async load(signal) {
      const response = await fetch(url, { signal: signal ?? null });
      const { revision, objects } = (await response.json()) as Listed;
      const entries = objects.map((each) => entryOf(each.path, each.object));
      return { position: BigInt(revision), entries };
    },
    put: (entry, expected) => write(url + pathOf(entry.ref), expected, objectOf(entry)),
    remove: (ref, expected) => write(url + pathOf(ref), expected),
    replaceAll: (entries) => write(url, undefined, entries.map(objectOf)),
    sync: async (signal) => BigInt(await (await fetch(`${url}/revision`, { signal })).text()),
    async changes(from, signal) {
      const { body } = await fetch(`${url}/changes?after=${from}`, { signal });
      if (body === null) throw new Error("the feed is empty");
      return eventsIn(body, signal);
    },
    close: async () => {},
  };
}

async function write(url: string, expected: Expected, content?: unknown): Promise<Written> {
  const response = await fetch(url, {
    ...(content === undefined
      ? { method: "DELETE" }
      : { method: "PUT", body: JSON.stringify(content) }),
    headers: expected === undefined ? {} : { "if-match": expected },
  });
  const answer: unknown = await response.json();
  if (response.ok) {
    const { revision, ...others } = answer as { revision: number; replaced?: boolean };
    return { position: BigInt(revision), ...others };
  }
  const codes = new Map([
    [412, "conflict"],
    [422, "invalid_manifest"],
  ] as const);
  const code = codes.get(response.status as 412) ?? "internal";
  throw new BackendError(code, String(answer), { outcome: "none" });
}

/** The path of an object; `-` stands for no namespace. */
export function pathOf({ kind, namespace = "-", name }: ResourceRef): string {
  return `/${kind}/${namespace}/${name}`;
}

function refOf(path: string): ResourceRef {
  const [, kind = "", namespace = "-", name = ""] = path.split("/");
  return namespace === "-" ? { kind, name } : { kind, namespace, name };
}

/** The object to store: the manifest, its reference, the envelope and the revision. */
function objectOf({ ref, envelope, revision }: StoredEntry): StoredObject {
  const { format, payload } = decodeEnvelope(envelope);
  const value = (format === "json" ? k8sJson : k8sYaml).parse?.(payload) ?? null;
  const object = JSON.parse(new TextDecoder().decode(k8sJson.print?.(value))) as StoredObject;
  const { namespace } = ref;
  const annotations = { envelope: Buffer.from(envelope).toString("base64"), revision };
  const place = namespace === undefined ? {} : { namespace };
  return { ...object, metadata: { ...object.metadata, ...place, annotations } };
}

function entryOf(path: string, object: StoredObject): StoredEntry {
  const { envelope = "", revision } = object.metadata.annotations ?? {};
  return {
    ref: refOf(path),
    envelope: Buffer.from(envelope, "base64"),
    revision: revision as Revision,
  };
}

async function* eventsIn(
  body: ReadableStream<Uint8Array>,
  signal: AbortSignal,
): AsyncGenerator<FeedEvent> {
  const decoder = new TextDecoder();
  let rest = "";
  try {
    for await (const bytes of body) {
      const lines = (rest + decoder.decode(bytes, { stream: true })).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines) yield eventOf(JSON.parse(line) as Step);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

function eventOf({ revision, changes }: Step): FeedEvent {
  return {
    type: "changes",
    position: BigInt(revision),
    changes: changes.map(({ path, object }): StoreChange =>
      object === undefined
        ? { type: "remove", ref: refOf(path) }
        : { type: "put", entry: entryOf(path, object) },
    ),
  };
}
