/** A result of the wrong shape is reported with the method's name, without its value. */

import { type Driver, encodeSnapshot, type StoreBackend, withPolling } from "@engenho/sdk";
import { createObjectStorePlugin } from "@engenho/sdk/object-store";
import { ManualClock } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { body, failure, open, ref, settle } from "./support.ts";

const secret = "hunter2";
const entry = { ref: ref("a"), envelope: body("a"), revision: "1" };
const map = new Map([[secret, entry]]);
const notObjects = [undefined, null, 7, true, secret];
const notLists = [...notObjects, { secret }, map, [secret], [null]];
const notBytes = [undefined, null, secret, new ArrayBuffer(8), [1, 2]];
const notPositions = [...notObjects, {}, [], { position: 2 }];

function driverWith(members: object): Driver {
  return {
    load: async () => ({ entries: [entry], position: 1n, consistent: true }),
    put: async () => ({ position: 2n }),
    remove: async () => ({ position: 2n }),
    close: async () => {},
    ...members,
  } as Driver;
}

function polled(log: object, members: object = {}): Driver {
  return withPolling(driverWith(members), {
    latest: async () => 1n,
    readAfter: async () => [],
    clock: new ManualClock(),
    ...log,
  });
}

const loading = (result: unknown): Driver => driverWith({ load: async () => result });
const streaming = (result: unknown): Driver =>
  driverWith({ changes: async () => result, sync: async () => 2n });
const paging = (result: unknown): Driver =>
  polled({ latest: async () => 2n, readAfter: async () => result });

const get = (store: StoreBackend): Promise<unknown> => store.get(ref("a"), "native");
const apply = (store: StoreBackend): Promise<unknown> => store.apply("native", body("a", "2"));
const restore = (store: StoreBackend): Promise<unknown> =>
  store.restore(encodeSnapshot([{ ref: ref("b"), envelope: body("b") }]));

interface Mistake {
  readonly says: string;
  readonly results: readonly unknown[];
  readonly driver: (result: unknown) => Driver;
  /** Default: a get. */
  readonly use?: (store: StoreBackend) => Promise<unknown> | undefined;
  readonly hasWritten?: true;
}

const mistakes: readonly Mistake[] = [
  {
    says: "driver.load must return { entries",
    results: [...notObjects, [], [entry], map, map.values()],
    driver: loading,
  },
  {
    says: "driver.load must return",
    results: notObjects,
    driver: (result) => polled({}, { load: async () => result }),
  },
  {
    says: "driver.load must return entries as an array",
    results: [undefined, null, { secret }, Promise.resolve([]), () => []],
    driver: (entries) => loading({ entries }),
  },
  {
    says: "driver.load must return an entry as { ref",
    results: [map, [null], [secret], [{ ref: secret }], [entry.ref]],
    driver: (entries) => loading({ entries }),
  },
  {
    says: "driver.load must return an envelope as a Uint8Array",
    results: notBytes,
    driver: (envelope) => loading({ entries: [{ ...entry, envelope }] }),
  },
  {
    says: "{ where, reason, known }",
    results: [null, 0, {}, [secret], [null], [{ where: "a", reason: "b" }]],
    driver: (damaged) => loading({ entries: [], damaged }),
  },
  {
    says: "driver.changes must return an async iterable",
    results: [undefined, null, 7, {}, () => {}],
    driver: streaming,
  },
  { says: 'use { type: "changes"', results: notLists, driver: (event) => streaming([event]) },
  {
    says: "log.latest must provide a position",
    results: notPositions,
    driver: (result) => polled({ latest: async () => result }),
  },
  {
    says: "log.readAfter must",
    results: [...notLists, [].values(), [{ position: 2 }], [{ position: 2n }]],
    driver: paging,
  },
  {
    says: "log.readAfter yielded a malformed change",
    results: [...notObjects, entry],
    driver: (change) => paging([{ position: 2n, changes: [change] }]),
  },
  {
    says: "log.readAfter must return an envelope",
    results: notBytes,
    driver: (envelope) =>
      paging([{ position: 2n, changes: [{ type: "put", entry: { ...entry, envelope } }] }]),
  },
  {
    says: "driver.syncResource must provide a position",
    results: [null, 7, secret],
    driver: (result) => polled({}, { syncResource: () => result }),
  },
  {
    says: "driver.put must provide a position",
    results: notPositions,
    driver: (result) => polled({}, { put: async () => result }),
    use: apply,
    hasWritten: true,
  },
  {
    says: "driver.remove must provide a position",
    results: notPositions,
    driver: (result) => polled({}, { remove: async () => result }),
    use: (store) => store.delete(ref("a")),
    hasWritten: true,
  },
  {
    says: "driver.replaceAll must provide a position",
    results: notPositions,
    driver: (result) => polled({}, { replaceAll: async () => result }),
    use: restore,
    hasWritten: true,
  },
  {
    says: "driver.mustKeep must return an array of { ref, reason }",
    results: [...notLists, [entry.ref]],
    driver: (result) => driverWith({ mustKeep: async () => result }),
    use: restore,
    hasWritten: true,
  },
  {
    says: "driver.restoreOrder must return a finite number",
    results: [undefined, secret, Promise.resolve(1)],
    driver: (result) => driverWith({ restoreOrder: () => result }),
    use: restore,
  },
  {
    says: "driver.live must return { ready",
    results: [null],
    driver: (result) => driverWith({ live: async () => result }),
    use: (store) => store.live?.(ref("a")),
  },
  {
    says: "driver.logs must return an async iterable",
    results: [...notLists, body("a")],
    driver: (result) => driverWith({ logs: async () => result }),
    use: (store) => store.logs?.(ref("a")),
  },
  {
    says: "driver.read must return an entry as { ref",
    results: [secret, body("a"), [entry]],
    driver: (result) => driverWith({ read: async () => result }),
    use: (store) => Reflect.get(store, Symbol.for("engenho.backend.auditDriver"))([ref("a")]),
  },
];

describe.each(mistakes)("$says", ({ says, results, driver, use = get, hasWritten }) => {
  test.for(results.map((result) => ({ result })))("for $result", async ({ result }) => {
    const clock = new ManualClock();
    const failing = failure(open(driver(result), clock).then(use));
    await settle();
    // A stream that is missing may still come, so its error waits for `feedTimeoutMs`.
    await clock.move(11_000);
    const error = await failing;
    expect(error.message).toContain(says);
    expect(error.message).not.toContain(secret);
    expect(error).toMatchObject(hasWritten ? { outcome: "unknown" } : {});
  });
});

test.for<[string, object]>([
  ["entries in a Set", { load: () => ({ entries: new Set([entry]), damaged: new Set() }) }],
  ["promises as entries", { load: () => ({ entries: [Promise.resolve(entry)] }) }],
  ["the client's results of writes", { put: () => map, remove: () => true, close: () => null }],
  ["kept resources in a Set", { mustKeep: () => new Set([{ ref: ref("a") }]) }],
  ["results without a promise", { checkReadable: () => false, apiResources: () => undefined }],
])("a driver may return %s", async ([, members]) => {
  const store = await open(driverWith(members));
  expect(await apply(store)).toMatchObject({ operation: "replaced" });
  await store.apiResources?.();
  await restore(store);
  expect(await store.get(ref("b"), "native")).toMatchObject({ ref: ref("b") });
});

test("a result that the SDK only passes on may lack fields", async () => {
  const kinds = [{ referenceKind: "Job", plural: "jobs", versions: ["v1"] }];
  const kept = [{ reason: "in use" }];
  const store = await open(
    driverWith({ apiResources: async () => kinds, mustKeep: async () => kept }),
  );
  expect(await store.apiResources?.()).toEqual(kinds);
  expect(await store.wouldKeep?.({ removing: [], staying: [] })).toEqual(kept);
});

const objects = { list: () => ({ keys: [] }), get() {}, create: () => true, remove() {} };

test.for<[string, unknown]>([
  ["server.connect must return { list", undefined],
  ["server.connect must return { list", map],
  ["list must return { keys", { ...objects, list: () => [secret] }],
  ["list must return each key as a string", { ...objects, list: () => ({ keys: [{ secret }] }) }],
  ["create must return true", { ...objects, create: () => secret }],
])("an object plugin is told: %s", async ([says, connection]) => {
  const plugin = createObjectStorePlugin({
    scheme: "mine",
    port: 1,
    connect: () => connection as never,
  });
  const location = plugin.parse("mine://127.0.0.1/shop", { base: ".", environment: {} });
  const { message } = await failure(location.open({ create: true, defaultNamespace: "default" }));
  expect(message).toContain(says);
  expect(message).not.toContain(secret);
});
