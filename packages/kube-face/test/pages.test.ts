/** The pages of a list: what they show among writes, and how many objects they visit. */

import {
  createInMemoryBackend,
  encodeEnvelope,
  encodeSnapshot,
  type StoreBackend,
} from "@engenho/sdk";
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { KindState } from "../src/cache/kind-state.ts";
import { SortedMap } from "../src/cache/sorted-map.ts";
import { type KubeApi, openApi } from "../src/create-kube-api.ts";
import { builtInKind } from "../src/kinds/built-in-kinds.ts";
import { manifest } from "./support.ts";

interface Item {
  readonly namespace: string;
  readonly name: string;
  readonly colour: string;
}

interface List {
  readonly metadata: {
    readonly resourceVersion: string;
    readonly continue?: string;
    readonly remainingItemCount?: number;
  };
  readonly items: readonly {
    readonly metadata: { namespace: string; name: string; labels: { colour: string } };
  }[];
}

const keyOf = ({ namespace, name }: Item): string => `${namespace}/${name}`;

function bodyOf({ namespace, name, colour }: Item): Uint8Array {
  const metadata = { namespace, name, labels: { colour } };
  return manifest({ apiVersion: "v1", kind: "Secret", metadata });
}

function restore(store: StoreBackend, items: Iterable<Item>): Promise<void> {
  const entries = Array.from(items, (item) => {
    const ref = { kind: "Secret", namespace: item.namespace, name: item.name };
    return { ref, envelope: encodeEnvelope({ ref, format: "json", payload: bodyOf(item) }) };
  });
  return store.restore(encodeSnapshot(entries));
}

function pathOf(namespace: string | undefined, parameters: Record<string, string>): string {
  const place = namespace === undefined ? "" : `namespaces/${namespace}/`;
  return `/api/v1/${place}secrets?${new URLSearchParams(parameters).toString()}`;
}

async function list(api: KubeApi, path: string): Promise<List> {
  const { status, text } = await api.send(path);
  expect(status, text).toBe(200);
  return JSON.parse(text) as List;
}

/** `settle` waits until the API has seen the writes that went to the store directly. */
async function apiOf(store: StoreBackend) {
  const { api, context } = await openApi(store, {});
  const cache = await context.store.cacheOf(builtInKind("Secret"));
  return { api, settle: () => cache.catchUp() };
}

describe("among writes", () => {
  // "-" sorts before the "/" that ends a namespace, and "0" directly after it.
  const namespace = fc.constantFrom("a", "a-b", "a0", "b");
  const name = fc.constantFrom("k", "k-1", "k0", "l", "m", "n");
  const colour = fc.constantFrom("red", "blue");
  const item = fc.record({ namespace, name, colour });
  const items = fc.uniqueArray(item, { selector: keyOf, maxLength: 20, size: "max" });
  const optional = (value: fc.Arbitrary<string>) => fc.option(value, { nil: undefined, freq: 2 });
  const rare = (value: fc.Arbitrary<string>) => fc.oneof(fc.constant(undefined), optional(value));
  const query = fc.record({
    namespace: optional(namespace),
    colour: rare(colour),
    selectedName: rare(name),
    selectedNamespace: rare(namespace),
    limit: fc.integer({ min: 1, max: 4 }),
  });
  type Query = typeof query extends fc.Arbitrary<infer Value> ? Value : never;
  const step = fc.oneof(
    { weight: 4, arbitrary: fc.record({ type: fc.constant("put"), item }) },
    { weight: 3, arbitrary: fc.record({ type: fc.constant("delete"), item }) },
    { weight: 1, arbitrary: fc.record({ type: fc.constant("restore"), items }) },
    { weight: 4, arbitrary: fc.record({ type: fc.constant("list"), query }) },
    { weight: 2, arbitrary: fc.record({ type: fc.constant("exact"), query, pick: fc.nat() }) },
    { weight: 6, arbitrary: fc.record({ type: fc.constant("continue"), pick: fc.nat() }) },
  );

  /** A list, from one of its pages on. */
  interface Reading {
    readonly query: Query;
    readonly start: Record<string, string>;
    readonly version: string;
    readonly expected: readonly Item[];
  }

  function select(state: readonly Item[], wanted: Query): readonly Item[] {
    const fits = (value: string, demanded: string | undefined) => (demanded ?? value) === value;
    return state
      .filter((one) => fits(one.namespace, wanted.namespace) && fits(one.colour, wanted.colour))
      .filter((one) => fits(one.namespace, wanted.selectedNamespace))
      .filter((one) => fits(one.name, wanted.selectedName))
      .toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  }

  /** Checks one page, and returns the rest of the list. */
  async function readPage(api: KubeApi, reading: Reading): Promise<Reading | undefined> {
    const { query: wanted, start, version, expected } = reading;
    const labelSelector = wanted.colour === undefined ? "" : `colour=${wanted.colour}`;
    const fieldSelector = [
      ...(wanted.selectedName === undefined ? [] : [`metadata.name=${wanted.selectedName}`]),
      ...(wanted.selectedNamespace ? [`metadata.namespace==${wanted.selectedNamespace}`] : []),
    ].join();
    const parameters = { ...start, labelSelector, fieldSelector, limit: String(wanted.limit) };
    const page = await list(api, pathOf(wanted.namespace, parameters));
    const shown = page.items.map(({ metadata }) => ({
      namespace: metadata.namespace,
      name: metadata.name,
      colour: metadata.labels.colour,
    }));
    expect(shown).toEqual(expected.slice(0, wanted.limit));
    const rest = expected.slice(wanted.limit);
    const isCounted = rest.length > 0 && labelSelector + fieldSelector === "";
    const { continue: token, resourceVersion, remainingItemCount } = page.metadata;
    expect(resourceVersion).toBe(version);
    expect(token !== undefined).toBe(rest.length > 0);
    expect(remainingItemCount).toBe(isCounted ? rest.length : undefined);
    if (token === undefined) return undefined;
    return { query: wanted, start: { continue: token }, version: resourceVersion, expected: rest };
  }

  test("pages, tokens, counts and old states equal a plain model", async () => {
    const steps = fc.array(step, { maxLength: 60, size: "max" });
    const property = fc.asyncProperty(items, steps, async (initial, planned) => {
      await using store = await createInMemoryBackend();
      await restore(store, initial);
      const { api: opened, settle } = await apiOf(store);
      await using api = opened;
      let model = new Map(initial.map((one) => [keyOf(one), one]));
      const history: { readonly version: string; readonly state: readonly Item[] }[] = [];
      /** A token stays here after its use, because a client may repeat a request. */
      const unfinished: Reading[] = [];
      for (const next of planned) {
        await settle();
        const { resourceVersion } = (await list(api, pathOf("empty", {}))).metadata;
        history.push({ version: resourceVersion, state: [...model.values()] });
        let reading: Reading | undefined;
        if (next.type === "put") {
          await store.apply("json", bodyOf(next.item));
          model.set(keyOf(next.item), next.item);
        } else if (next.type === "delete") {
          const ref = { kind: "Secret", namespace: next.item.namespace, name: next.item.name };
          if (model.delete(keyOf(next.item))) await store.delete(ref);
        } else if (next.type === "restore") {
          await restore(store, next.items);
          model = new Map(next.items.map((one) => [keyOf(one), one]));
        } else if (next.type === "list") {
          const expected = select([...model.values()], next.query);
          reading = { query: next.query, start: {}, version: resourceVersion, expected };
        } else if (next.type === "exact") {
          const { version = "", state = [] } = history[next.pick % history.length] ?? {};
          const start = { resourceVersion: version, resourceVersionMatch: "Exact" };
          reading = { query: next.query, start, version, expected: select(state, next.query) };
        } else reading = unfinished[next.pick % unfinished.length];
        const rest = reading && (await readPage(api, reading));
        if (rest !== undefined) unfinished.push(rest);
      }
    });
    await fc.assert(property, { numRuns: process.env["SOAK"] === "true" ? 2_000 : 60 });
  });
});

describe("in a large kind", () => {
  const count = 2_000;
  const itemAt = (index: number, colour = "red"): Item => ({
    namespace: `team-${Math.floor(index / 10)}`,
    name: `item-${index}`,
    colour,
  });
  const numbered = (length: number): readonly Item[] =>
    Array.from({ length }, (_, index) => itemAt(index));

  /** Counts the objects that the API iterates over, sorts or moves, from after its first list. */
  async function open() {
    const store = await createInMemoryBackend();
    await restore(store, numbered(count));
    const { api, settle } = await apiOf(store);
    onTestFinished(async () => {
      vi.restoreAllMocks();
      await api.close();
      await store.close();
    });
    await list(api, pathOf("empty", {}));
    const work = { visited: 0 };
    const values = Reflect.get(SortedMap.prototype, "values") as SortedMap<unknown>["values"];
    vi.spyOn(SortedMap.prototype, "values").mockImplementation(function* (this: unknown, range) {
      for (const value of values.call(this, range)) {
        work.visited++;
        yield value;
      }
    });
    const walks = [vi.spyOn(SortedMap, "from"), vi.spyOn(KindState.prototype, "values")];
    const expectNoWalk = (): void => walks.forEach((walk) => expect(walk).not.toHaveBeenCalled());
    return { store, api, settle, work, expectNoWalk };
  }

  test("each page visits its own objects, and no write is undone for it", async () => {
    const { store, api, settle, work, expectNoWalk } = await open();
    const changes = vi.spyOn(SortedMap.prototype, "with");
    let pages = 0;
    for (let token: string | undefined = ""; token !== undefined; pages++) {
      const page = await list(api, pathOf(undefined, { limit: "100", continue: token }));
      token = page.metadata.continue;
      await store.apply("json", bodyOf(itemAt(pages, "blue")));
      await settle();
      await list(api, pathOf("team-7", {}));
    }
    expect(pages).toBe(20);
    // A page looks at one more object, to learn that another page follows.
    expect(work.visited).toBe(count + (pages - 1) + pages * 10);
    expect(changes).toHaveBeenCalledTimes(pages);
    expectNoWalk();
  });

  test.each([
    ["a namespace", "team-7", "", 10],
    ["a namespace in a field selector", undefined, "metadata.namespace=team-7", 10],
    ["one object", "team-7", "metadata.name=item-70", 1],
  ])("a watch of %s starts with only those objects", async (_, namespace, fieldSelector, own) => {
    const { api, work, expectNoWalk } = await open();
    const parameters = { watch: "true", timeoutSeconds: "0.01", fieldSelector };
    const { text } = await api.send(pathOf(namespace, parameters));
    expect(text.match(/"ADDED"/g)).toHaveLength(own);
    expect(work.visited).toBe(own);
    expectNoWalk();
  });

  test("an unfinished list outlives the history, until it has not been used for minutes", async () => {
    const { store, api, settle } = await open();
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const first = await list(api, pathOf(undefined, { limit: "1" }));
    for (let index = count; index < count + 9_000; index++)
      await store.apply("json", bodyOf(itemAt(index)));
    await settle();
    await list(api, pathOf(undefined, { limit: "1" }));
    const next = pathOf(undefined, { limit: "1", continue: first.metadata.continue ?? "" });
    expect((await list(api, next)).metadata.remainingItemCount).toBe(count - 2);
    vi.advanceTimersByTime(5 * 60_000);
    expect((await api.send(next)).status).toBe(410);
  });
});
