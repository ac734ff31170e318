/** A move, a snapshot or a restore that would lose a resource is refused. */

import { BackendError, decodeEnvelope, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { beforeEach, describe, expect, test } from "vitest";
import { mix } from "../src/index.ts";
import {
  assemble,
  copyMisplaced,
  findMisplaced,
  type Misplaced,
  moveMisplaced,
  SeenVersions,
} from "../src/internal.ts";
import { durable, failureOf, manifest, memory } from "./support.ts";

const one = { kind: "Pod", name: "one", namespace: "a" } as const;
const conflict = { code: "conflict" };

let from: StoreBackend;
let to: StoreBackend;
beforeEach(async () => {
  [from, to] = [await memory("from"), await memory("to")];
  await from.apply("json", pod("one"));
});

function pod(name: string, value?: number): Uint8Array {
  return manifest("Pod", name, "a", value);
}

/** Lets the test inspect a part after the mix has closed it. */
function keptOpen(part: StoreBackend): StoreBackend {
  return wrapBackend(part, { close: async () => {} });
}

/** Opens a mix that moves all Pods from the source to the target. */
function move(
  source: StoreBackend,
  target: StoreBackend,
  retired: readonly StoreBackend[] = [],
): Promise<StoreBackend> {
  const routes = [{ kinds: ["Pod"], backend: keptOpen(target) }];
  return mix({ routes, otherwise: keptOpen(source), misplaced: "move", retired });
}

function counts(): readonly number[] {
  return [from.resourceCount(), to.resourceCount()];
}

function damagedStore(): Promise<StoreBackend> {
  const damaged = [{ where: "pods/x", reason: "cut short", known: { ...one, name: "x" } }];
  return durable("damaged", { load: async () => ({ entries: [], damaged }) });
}

function unreachable(): Promise<never> {
  return Promise.reject(new BackendError("unavailable", "no route to host"));
}

describe("nothing moves", () => {
  test("if the target has another version of a later resource", async () => {
    await from.apply("json", pod("two", 1));
    await to.apply("json", pod("two", 2));
    expect(await failureOf(move(from, to))).toMatchObject(conflict);
    expect(counts()).toEqual([2, 1]);
  });

  test("if the target has only the beginning of a manifest", async () => {
    const start = "apiVersion: v1\nkind: Pod\nmetadata: {name: one, namespace: a}\n";
    to = await memory("to", { formats: ["yaml"] });
    await to.apply("yaml", Buffer.from(start));
    await from.apply("yaml", Buffer.from(`${start}spec: {}\n`));
    expect(await failureOf(move(from, to))).toMatchObject(conflict);
    expect(counts()).toEqual([1, 1]);
  });

  test("if two sources have different versions", async () => {
    const old = await memory("old");
    await old.apply("json", pod("one", 2));
    expect(await failureOf(move(from, to, [old]))).toMatchObject(conflict);
    expect(counts()).toEqual([1, 0]);
  });

  test("if the target's validation fails", async () => {
    await failureOf(move(from, wrapBackend(to, { validate: unreachable })));
    expect(counts()).toEqual([1, 0]);
  });

  test("if a later resource is too large for a target that cannot validate", async () => {
    to = await memory("to", { maxBodyBytes: pod("one").length });
    await from.apply("json", pod("very-large"));
    const refusal = await failureOf(move(from, wrapBackend(to, { validate: undefined })));
    expect([refusal.code, counts()]).toEqual(["too_large", [2, 0]]);
  });

  test("if the target cannot be read", async () => {
    await failureOf(move(from, wrapBackend(to, { get: unreachable })));
    expect(counts()).toEqual([1, 0]);
  });

  test("out of a part with a kind that it may not read", async () => {
    const diagnostics = () => ({ ...from.diagnostics(), unreadable: ["Secret"] });
    const source = wrapBackend(from, { snapshot: unreachable, diagnostics });
    expect(await failureOf(move(source, to))).toMatchObject(conflict);
    expect(counts()).toEqual([1, 0]);
  });

  test("out of a cluster that would delete a definition's objects with it", async () => {
    from = await memory("cluster", { kinds: [{ kind: "*", managed: "objects" }] });
    await from.apply("json", manifest("CustomResourceDefinition", "widgets.example.com"));
    expect(await failureOf(mix({ routes: [], otherwise: to, retired: [from] }))).toMatchObject(
      conflict,
    );
    expect(counts()).toEqual([1, 0]);
  });

  test("out of a damaged part", async () => {
    from = await damagedStore();
    await from.apply("json", pod("one"));
    expect(await failureOf(move(from, to))).toMatchObject(conflict);
    expect(counts()).toEqual([1, 0]);
  });

  test("if a retired store only seems empty, because it is damaged", async () => {
    expect(await failureOf(move(from, to, [await damagedStore()]))).toMatchObject(conflict);
  });

  test("if a retired store is still a part", async () => {
    await expect(mix({ routes: [], otherwise: from, retired: [from] })).rejects.toThrow(TypeError);
  });
});

test("an object moves into a cluster together with its Namespace", async () => {
  to = await memory("cluster", { kinds: [{ kind: "*", managed: "objects" }] });
  await from.apply("json", manifest("Namespace", "a"));
  const cluster = wrapBackend(keptOpen(to), {
    async validate(_format, body) {
      const { ref } = decodeEnvelope(body);
      if (ref.kind === "Pod") await to.get({ kind: "Namespace", name: "a" }, "json");
      return { ref };
    },
  });
  await mix({ routes: [], otherwise: cluster, retired: [keptOpen(from)] });
  expect(counts()).toEqual([0, 2]);
});

test("a mix does not open without knowing what an unreachable part holds", async () => {
  const source = wrapBackend(from, { snapshot: unreachable, watch: unreachable });
  expect(await failureOf(move(source, to))).toMatchObject({ code: "unavailable" });
});

test("resources move out of a part without snapshots, but only if all can be read", async () => {
  const capabilities = { ...from.capabilities, snapshot: "none" } as const;
  const source = wrapBackend(from, { capabilities, snapshot: unreachable, kinds: undefined });
  const { ref } = await from.apply("json", manifest("Unknown", "one"));
  expect(await failureOf(move(source, to))).toMatchObject(conflict);
  await from.delete(ref);
  await move(source, to);
  expect(counts()).toEqual([0, 1]);
});

test("a resource moves although its part's counts do not show it yet", async () => {
  const capabilities = { ...from.capabilities, externalWrites: true };
  const empty = to.diagnostics();
  await move(wrapBackend(from, { capabilities, diagnostics: () => empty }), to);
  expect(counts()).toEqual([0, 1]);
});

test("a resource gets the default namespace even if it stays in its part", async () => {
  await to.apply("json", manifest("Pod", "one"));
  await using store = await mix({
    routes: [],
    otherwise: to,
    defaultNamespace: "a",
    misplaced: "move",
  });
  expect((await store.get(one, "json")).ref).toEqual(one);
});

test("an interrupted move between shared parts is completed", async () => {
  const capabilities = { ...from.capabilities, sharing: "shared" } as const;
  await to.apply("json", pod("one"));
  await move(wrapBackend(from, { capabilities }), wrapBackend(to, { capabilities }));
  expect(counts()).toEqual([0, 1]);
});

test("a move does not overwrite what reaches the target after the checks", async () => {
  const validate = () => to.apply("json", pod("one", 2));
  expect(await failureOf(move(from, wrapBackend(to, { validate })))).toMatchObject(conflict);
  expect((await to.get(one, "json")).body).toEqual(pod("one", 2));
});

test("a move is conditional in a target that has only conditional creates", async () => {
  to = await memory("to", { preconditions: ["create"] });
  const apply: StoreBackend["apply"] = (...args) =>
    to.apply("json", pod("one", 2)).then(() => to.apply(...args));
  expect(await failureOf(move(from, wrapBackend(to, { apply })))).toMatchObject(conflict);
  expect((await to.get(one, "json")).body).toEqual(pod("one", 2));
});

test("a move does not delete a resource whose revision it has not read", async () => {
  const get: StoreBackend["get"] = async (...args) => {
    await from.apply("json", pod("two"));
    return from.get(...args);
  };
  expect(await failureOf(move(wrapBackend(from, { get }), to))).toMatchObject(conflict);
  expect(counts()).toEqual([1, 1]);
});

test("a snapshot fails instead of leaving out a write to the wrong part", async () => {
  await using store = await move(from, to);
  await from.apply("json", pod("two"));
  expect(await failureOf(store.snapshot())).toMatchObject(conflict);
});

test.each([
  { code: "too_large", limits: { maxBodyBytes: 10 } },
  { code: "too_large", limits: { maxEnvelopeBytes: 10 } },
  { code: "unsupported_format", limits: { formats: ["yaml", "native"] } },
] as const)(
  "no part is restored if a later one has the limits $limits",
  async ({ code, limits }) => {
    await to.apply("json", manifest("Job", "kept", "a"));
    const strict = await memory("strict");
    const otherwise = wrapBackend(strict, { capabilities: { ...strict.capabilities, ...limits } });
    await using store = await mix({ routes: [{ kinds: ["Job"], backend: to }], otherwise });
    expect(await failureOf(store.restore(await from.snapshot()))).toMatchObject({ code });
    expect(to.resourceCount()).toBe(1);
  },
);

describe("a move of the command", () => {
  const takenOver = new BackendError("conflict", "another process has taken over the move");
  const options = { onProgress: () => {}, confirm: async () => {} };

  async function misplaced(source = from, target = to): Promise<readonly Misplaced[]> {
    const routes = [{ kinds: ["Pod"], backend: target }];
    return (await findMisplaced(assemble({ routes, otherwise: source }))).misplaced;
  }

  /** Another client writes the resource just before each of the first `count` writes. */
  function contended(part: StoreBackend, count: number): StoreBackend {
    async function interfere(): Promise<void> {
      if (count > 0) await part.apply("json", pod("one", count--));
    }
    return wrapBackend(part, {
      apply: (...args) => interfere().then(() => part.apply(...args)),
      delete: (...args) => interfere().then(() => part.delete(...args)),
    });
  }

  test("takes a late write to the source along", async () => {
    const source = contended(from, 1);
    const versions = new SeenVersions(undefined);
    await moveMisplaced(async () => versions.add(await misplaced(source)), options);
    expect((await to.get(one, "json")).body).toEqual(pod("one", 1));
    expect(counts()).toEqual([0, 1]);
  });

  test("stops at a late write to the target", async () => {
    const copying = copyMisplaced(await misplaced(from, contended(to, 1)), options);
    expect(await failureOf(copying)).toMatchObject(conflict);
    expect((await to.get(one, "json")).body).toEqual(pod("one", 1));
  });

  test("ends although another client keeps writing", async () => {
    const source = contended(from, 50);
    const versions = new SeenVersions(undefined);
    const moving = moveMisplaced(async () => versions.add(await misplaced(source)), options);
    expect(await failureOf(moving)).toMatchObject(conflict);
  });

  test("goes on if another process has deleted the original", async () => {
    const source = wrapBackend(from, {
      delete: (ref) => from.delete(ref).then(() => from.delete(ref)),
    });
    await moveMisplaced(() => misplaced(source), options);
    expect(counts()).toEqual([0, 1]);
  });

  test.each(["copy", "move"])("does not %s after it has been taken over", async (step) => {
    const owner = new AbortController();
    const losing = {
      onProgress: () => owner.abort(takenOver),
      confirm: async () => owner.signal.throwIfAborted(),
    };
    await failureOf(
      step === "copy" ? copyMisplaced(await misplaced(), losing) : moveMisplaced(misplaced, losing),
    );
    expect(counts()).toEqual([1, 0]);
  });

  test("does not report an end after it has been taken over", async () => {
    const moving = moveMisplaced(async () => [], { confirm: () => Promise.reject(takenOver) });
    expect(await failureOf(moving)).toBe(takenOver);
  });

  test("does not name a copy that the target refused as written", async () => {
    const written: unknown[] = [];
    const confirm = async (ref: unknown): Promise<void> => void written.push(ref);
    await failureOf(
      copyMisplaced(await misplaced(from, contended(to, 1)), { ...options, confirm }),
    );
    expect(written).toEqual([undefined, undefined, undefined]);
  });

  test("keeps the original if it is taken over during the copy", async () => {
    const confirm = async (): Promise<void> => {
      if (to.resourceCount() > 0) throw takenOver;
    };
    await failureOf(moveMisplaced(misplaced, { confirm }));
    expect(counts()).toEqual([1, 1]);
  });

  test.each([
    { what: "puts back what a rollback has lost", rollbacks: 1, isGone: true, left: [1, 0] },
    { what: "leaves what a rollback has spared", rollbacks: 1, isGone: false, left: [0, 1] },
    {
      what: "does not put back what a client has deleted",
      rollbacks: 0,
      isGone: true,
      left: [0, 0],
    },
  ])("that ends after a delete $what", async ({ rollbacks, isGone, left }) => {
    const target = wrapBackend(to, {
      diagnostics: () => ({ ...to.diagnostics(), feed: { rollbacks } }),
    });
    let lastWritten: unknown;
    const confirm = async (written: unknown): Promise<void> => {
      lastWritten = written;
      if (from.resourceCount() > 0) return;
      if (isGone) await to.delete(one);
      throw takenOver;
    };
    await failureOf(moveMisplaced(() => misplaced(from, target), { confirm }));
    expect(counts()).toEqual(left);
    expect(lastWritten).toEqual(from.resourceCount() > 0 ? one : undefined);
  });
});

test("a move out of a cluster departs from the order of kinds only where data would be lost", async () => {
  from = await memory("from");
  const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ kind, name }] });
  const annotations = { "kubernetes.io/service-account.name": "account" };
  for (const [apiVersion, kind, metadata] of [
    ["example.com/v1", "Area", { name: "area", namespace: undefined }],
    ["v1", "ConfigMap", { name: "settings", ...ownedBy("Deployment", "web") }],
    ["apps/v1", "Deployment", { name: "web", ...ownedBy("Area", "area") }],
    ["v1", "PersistentVolume", { name: "volume", namespace: undefined }],
    ["v1", "PersistentVolumeClaim", { name: "claim", ...ownedBy("Deployment", "web") }],
    ["v1", "Pod", { name: "malformed", ownerReferences: 7 }],
    ["v1", "Secret", { name: "token", annotations, ...ownedBy("ServiceAccount", "account") }],
    ["v1", "Service", { name: "owned", ...ownedBy("ServiceAccount", "account") }],
    ["v1", "ServiceAccount", { name: "account" }],
  ] as const) {
    const object = { apiVersion, kind, metadata: { namespace: "a", ...metadata } };
    await from.apply("json", Buffer.from(JSON.stringify(object)));
  }
  const copied: string[] = [];
  const deleted: string[] = [];
  const target = wrapBackend(to, {
    apply(format, body, options) {
      copied.push(decodeEnvelope(body).ref.name);
      return to.apply(format, body, options);
    },
  });
  const source = wrapBackend(from, {
    wouldKeep: async () => [],
    delete(ref, options) {
      deleted.push(ref.name);
      return from.delete(ref, options);
    },
  });
  await mix({ routes: [], otherwise: target, retired: [source] });
  expect(copied).toEqual([
    "settings",
    "volume",
    "claim",
    "account",
    "token",
    "area",
    "web",
    "malformed",
    "owned",
  ]);
  expect(deleted).toEqual([
    "settings",
    "web",
    "area",
    "claim",
    "malformed",
    "owned",
    "account",
    "token",
    "volume",
  ]);
});
