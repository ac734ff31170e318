/** Promises of the contract's types that no requirement demands. Breaking one gets a warning. */

import {
  type ApiResource,
  BackendError,
  createBackend,
  type LiveState,
  type ResourceList,
  type Revision,
  type StoreBackend,
  type Watch,
  type WatchEvent,
  wrapBackend,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { durableMemory } from "../mutants/subjects/durable-memory.ts";
import { createPaint } from "../src/cli/paint.ts";
import { summaryLines } from "../src/cli/summary.ts";
import { requirements, runSuite, type Subject, wrapSubject } from "../src/index.ts";
import { memoryDriver } from "./correct/systems.ts";
import { runAll } from "./support/fake-backend.ts";

type Change = (inner: StoreBackend) => Partial<StoreBackend>;

/** What the backend does, the change that makes it do so, and a part of the warning, if any. */
type Case = readonly [string, Change, string | undefined];

function changed(subject: Subject, change: Change): Subject {
  return wrapSubject(subject, (inner) => wrapBackend(inner, change(inner)));
}

function testWarnings(id: string, subject: Subject, cases: readonly Case[]): void {
  test.each(cases)(`${id} and a backend that %s`, async (_, change, text) => {
    const report = await runAll(requirements, changed(subject, change), { ids: [id], quick: true });
    const [result] = report.requirements;
    expect(result?.message ?? result?.status).toBe("passed");
    const expected = text === undefined ? [] : [text];
    expect(result?.warnings ?? []).toEqual(expected.map((part) => expect.stringContaining(part)));
  });
}

function changingWatches(change: (watch: Watch, signal?: AbortSignal) => Partial<Watch>): Change {
  return (inner) => ({
    async watch(kind, namespace, format, options) {
      const watch = await inner.watch(kind, namespace, format, options);
      return {
        [Symbol.asyncIterator]: () => watch[Symbol.asyncIterator](),
        [Symbol.asyncDispose]: () => watch.close(),
        close: () => watch.close(),
        ...change(watch, options?.signal),
      };
    },
  });
}

const ignoresSkipDamaged: Change = (inner) => ({
  watch: (kind, namespace, format, options) =>
    inner.watch(kind, namespace, format, { ...options, skipDamaged: false }),
});

const skipsEverything: Change = (inner) => ({
  watch: (kind, namespace, format, options) =>
    inner.watch(options?.skipDamaged ? "Other" : kind, namespace, format, options),
});

const timesOutWhenSkipping: Change = (inner) => ({
  async watch(kind, namespace, format, options) {
    if (options?.skipDamaged) throw new BackendError("timeout", "the server is busy");
    return inner.watch(kind, namespace, format, options);
  },
});

const listsNoDamage: Change = (inner) => ({
  diagnostics: () => ({ ...inner.diagnostics(), damaged: [] }),
});

testWarnings("DUR-014", durableMemory(), [
  ["is correct", () => ({}), undefined],
  ["times out", timesOutWhenSkipping, undefined],
  ["ignores skipDamaged", ignoresSkipDamaged, "`skipDamaged`"],
  ["skips readable resources too", skipsEverything, "`skipDamaged`"],
  ["only counts its corrupt entries", listsNoDamage, "`diagnostics().damaged`"],
]);

function sharedListener(): void {}

const sharesListener = changingWatches((_, signal) => {
  signal?.addEventListener("abort", sharedListener);
  return {};
});

const leavesListeners = changingWatches((watch, signal) => {
  signal?.addEventListener("abort", () => void watch.close());
  return {};
});

const removesListenersLater = changingWatches((watch, signal) => {
  const close = (): Promise<void> => {
    setTimeout(() => signal?.removeEventListener("abort", listener), 20);
    return watch.close();
  };
  const listener = (): void => void watch.close();
  signal?.addEventListener("abort", listener);
  return { close };
});

testWarnings("WATCH-023", durableMemory(), [
  ["keeps one listener for each signal", sharesListener, undefined],
  ["removes listeners after close", removesListenersLater, undefined],
  ["keeps a listener for each watch", leavesListeners, "`abort` listener"],
]);

const disposesNothing = changingWatches(() => ({ [Symbol.asyncDispose]: async () => {} }));
const cannotDispose = changingWatches(() => ({ [Symbol.asyncDispose]: undefined as never }));

testWarnings("WATCH-026", durableMemory(), [
  ["is correct", () => ({}), undefined],
  ["leaves a disposed watch open", disposesNothing, "`await using`"],
  ["has watches that are not disposable", cannotDispose, "`await using`"],
]);

const withPositions: Subject = {
  name: "positions",
  open() {
    let last = 0n;
    const driver = {
      ...memoryDriver(),
      load: async () => ({ entries: [], position: last }),
      put: async () => ({ revision: String(last + 1n) as Revision }),
    };
    return createBackend(driver, {
      name: "positions",
      positions: { of: BigInt, next: () => ++last },
    });
  },
};

function changingEvents(change: (event: WatchEvent) => object): Change {
  return changingWatches((watch) => ({
    async *[Symbol.asyncIterator]() {
      for await (const event of watch) yield { ...event, ...change(event) };
    },
  }));
}

function bookmarksAt(position: string | undefined): Change {
  return changingEvents(({ type }) => (type === "bookmark" ? { position } : {}));
}

const dropsLivePositions = changingEvents((event) =>
  event.type === "modified" ? { resource: { ...event.resource, position: undefined } } : {},
);

function listingPast(answer: (present: ResourceList, past: ResourceList) => ResourceList): Change {
  return (inner) => {
    const lists: ResourceList[] = [];
    return {
      async list(kind, namespace, format, options) {
        const present = await inner.list(kind, namespace, format);
        const past = lists.findLast(({ position }) => position === options?.atPosition);
        lists.push(present);
        return past === undefined ? present : answer(present, past);
      },
    };
  };
}

function throwing(code: string): () => never {
  return () => {
    throw new BackendError(code, "no such state");
  };
}

testWarnings("CORE-079", withPositions, [
  ["refuses atPosition", () => ({}), undefined],
  ["ignores atPosition", listingPast((present) => present), undefined],
  ["has the earlier state", listingPast((_, past) => past), undefined],
  ["times out", listingPast(throwing("timeout")), undefined],
  ["refuses atPosition with another code", listingPast(throwing("internal")), "`atPosition`"],
  [
    "only echoes atPosition",
    listingPast(({ items }, past) => ({ ...past, items })),
    "`atPosition`",
  ],
  ["gives bookmarks no position", bookmarksAt(undefined), "undefined to the bookmark"],
  ["gives bookmarks an old position", bookmarksAt("0"), "0 to the bookmark"],
  ["gives bookmarks a future position", bookmarksAt("999"), "999 to the bookmark"],
  ["gives changed resources no position", dropsLivePositions, "undefined to the resource's next"],
]);

function reporting(fields: object, polledFields: object = {}): Change {
  return (inner) => ({
    async live(ref, options): Promise<LiveState> {
      await inner.get(ref, "native");
      const state = { ref, ready: null, reason: null, object: { spec: {}, status: {} } };
      return { ...state, ...fields, ...(options?.statusOnly && polledFields) };
    },
  });
}

testWarnings("CORE-086", durableMemory(), [
  ["leaves the spec out of a poll", reporting({}, { object: { status: {} } }), undefined],
  ["has no status", reporting({ ready: false, object: {} }), undefined],
  ["leaves the status out of a poll", reporting({}, { object: {} }), "`statusOnly`"],
  ["returns no object", reporting({ object: undefined }), "no `object`"],
  ["returns no readiness", reporting({ ready: undefined }), "no `ready`"],
]);

function serving(fields: object): Change {
  const widget: ApiResource = {
    group: "example.com",
    versions: ["v1"],
    kind: "Widget",
    referenceKind: "Widget.example.com",
    plural: "widgets",
    singular: "widget",
    shortNames: [],
    categories: [],
    namespaced: true,
  };
  return (inner) => ({
    async apiResources() {
      await inner.kinds?.();
      return [{ ...widget, ...fields }];
    },
  });
}

testWarnings("CORE-088", durableMemory(), [
  ["serves a custom kind", serving({}), undefined],
  ["serves a core kind", serving({ group: "", referenceKind: "Widget" }), undefined],
  ["omits the core group", serving({ group: undefined, referenceKind: "Widget" }), "Widget"],
  ["names another group", serving({ group: "example.com/v1" }), "Widget.example.com"],
  ["omits the scope", serving({ namespaced: undefined }), "Widget.example.com"],
]);

test("the summary shows each warning, and the status stays 0", async () => {
  const subject = [ignoresSkipDamaged, listsNoDamage, disposesNothing].reduce(
    changed,
    durableMemory(),
  );
  const report = await runSuite([subject], requirements, {
    ids: ["WATCH-026", "DUR-014"],
    quick: true,
  });
  const lines = summaryLines(report, { paint: createPaint(false), reportPath: undefined });
  for (const text of ["`skipDamaged`", "`diagnostics().damaged`", "`await using`"])
    expect(lines).toContainEqual(expect.stringContaining(text));
  expect(lines.join(" ")).not.toContain("covered only a part");
  expect(report.exitStatus).toBe(0);
});
