/** No original is deleted until everything that its delete can remove has a copy. */

import { mix } from "@engenho/faces";
import { BackendError, type ResourceRef } from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { openStore } from "../../src/index.ts";
import { type Content, contentAt, deleteDivergedCopy, open, run, workspace } from "./processes.ts";
import { clients, environment, type OnWrite, volumes } from "./volumes.ts";

const source = "vol:cluster";

/** The owners of each resource: a chain of three, whose last has a second owner. */
const families = {
  before: { a: [], b: ["a"], c: [], d: ["b", "c"] },
  after: { d: [], c: ["d"], b: [], a: ["c", "b"] },
};

type Family = Readonly<Record<string, readonly string[]>>;

async function put(name: string, owners: readonly string[], value: number, areNamed = true) {
  const references = owners.map((owner) => ({ apiVersion: "v1", kind: "Secret", name: owner }));
  const metadata = { name, namespace: "default", ...(areNamed && { ownerReferences: references }) };
  const manifest = { apiVersion: "v1", kind: "Secret", metadata, addedOwners: references, value };
  await using store = await open(source);
  await store.apply("json", Buffer.from(JSON.stringify(manifest)));
}

async function fill(family: Family, areNamed = true): Promise<Content> {
  volumes.clear();
  for (const [index, [name, owners]] of Object.entries(family).entries())
    await put(name, owners, index, areNamed);
  return contentAt(source);
}

/** Returns a function that moves all Secrets, and resolves to its error's message, if any. */
async function moverOf(caller: string) {
  const { file } = await workspace();
  const path = file({});
  onTestFinished(() => clients.clear());
  return async (from: string, to: string, onWrite: OnWrite = async () => {}) => {
    clients.set("mover", onWrite);
    if (caller === "the command") {
      const routes = [{ kinds: ["Secret"], store: to }];
      file({ routes, otherwise: "vol:rest", retired: [from] }, "", path);
      const { status, output } = await run(["serve", path], { CLIENT: "mover" });
      return status === 0 ? undefined : output;
    }
    const options = { environment: { ...environment, CLIENT: "mover" } };
    const retired = [await openStore(from, options)];
    return mix({ routes: [], otherwise: await openStore(to, options), retired }).then(
      (store) => store.close(),
      (error: Error) => error.message,
    );
  };
}

/** From the moment that `isDue` chooses, every write fails. */
function failure(isDue: (ref: ResourceRef, isDone: boolean) => boolean) {
  const state = {
    hasBegun: false,
    onWrite: async (ref: ResourceRef, isDone: boolean) => {
      state.hasBegun ||= isDue(ref, isDone);
      if (state.hasBegun) throw new BackendError("unavailable", "down", { outcome: "unknown" });
    },
  };
  return state;
}

/** Runs another client's write right after the move has first written this resource. */
function after(name: string, write: () => Promise<void>): OnWrite {
  let hasWritten = false;
  return async (ref, isDone) => {
    if (ref.name !== name || !isDone || hasWritten) return;
    hasWritten = true;
    await write();
  };
}

describe.each(["the command", "mix()"])("with %s", (caller) => {
  // Only the first target keeps a mix record.
  describe.each(["vol:shared", "vol:cluster-2"])("a move to %s", (target) => {
    test.each([
      ["before", true],
      ["after", true],
      ["before", false],
    ] as const)(
      "can stop at any write (owners sort %s their dependents; manifests name them: %s)",
      async (order, areNamed) => {
        const move = await moverOf(caller);
        for (const [from, to] of [
          [source, target],
          [target, source],
        ] as const) {
          for (let stop = 0; ; stop++) {
            const content = await fill(families[order], areNamed);
            let passed = 0;
            // For a record, a stop after one write leaves the same as a stop before the next.
            const fault = failure(
              ({ kind }, isDone) => (kind === "Secret" || !isDone) && passed++ === stop,
            );
            const error = await move(source, target, fault.onWrite);
            const place = `stopped at ${stop}, and then moved to ${to}`;
            expect(await move(from, to), place).toBeUndefined();
            expect([contentAt(from), contentAt(to)], place).toEqual([{}, content]);
            if (fault.hasBegun) continue;
            expect(error).toBeUndefined();
            expect(stop).toBeGreaterThan(8);
            break;
          }
        }
      },
    );
  });

  test("an original that is terminating does not hold up the delete that it waits for", async () => {
    const move = await moverOf(caller);
    const content = await fill({ a: [], b: [] });
    const finalizer: OnWrite = async ({ name }, isDone) => {
      const isDelete = "Secret default/b" in contentAt("vol:shared") && !isDone;
      if (isDelete && name === "a" && "Secret default/b" in contentAt(source))
        throw new BackendError("conflict", "the object is being deleted");
    };
    await move(source, "vol:shared", finalizer);
    expect(await move(source, "vol:shared", finalizer)).toBeUndefined();
    expect([contentAt(source), contentAt("vol:shared")]).toEqual([{}, content]);
  });

  test.each([
    ["a dependent does not keep", ["b"], ["a"]],
    ["another original keeps", [], ["a", "b"]],
  ])("a pending delete of %s the rest from being deleted", async (_, owners, left) => {
    const move = await moverOf(caller);
    await fill({ a: owners, b: [] });
    const deleted: string[] = [];
    await move(source, "vol:shared", async ({ name }, isDone) => {
      if (isDone || !("Secret default/b" in contentAt("vol:shared"))) return;
      if (name === "a")
        throw new BackendError("timeout", "a finalizer holds it", { outcome: "pending" });
      deleted.push(name);
    });
    expect(["a", "b"].filter((name) => !deleted.includes(name))).toEqual(left);
  });

  test("resources that own each other move", async () => {
    const move = await moverOf(caller);
    const content = await fill({ a: ["b"], b: ["a"] });
    expect(await move(source, "vol:shared")).toBeUndefined();
    expect([contentAt(source), contentAt("vol:shared")]).toEqual([{}, content]);
  });

  test("a dependent that is created during the copies moves too", async () => {
    const move = await moverOf(caller);
    const content = await fill(families.before);
    await move(
      source,
      "vol:cluster-2",
      after("d", () => put("late", ["a"], 7)),
    );
    expect(await move(source, "vol:cluster-2")).toBeUndefined();
    expect(contentAt("vol:cluster-2")).toEqual({ ...content, "Secret default/late": 7 });
  });
});

test("a dependent that is edited after its copy is copied again", async () => {
  const move = await moverOf("the command");
  const content = await fill(families.before);
  expect(
    await move(
      source,
      "vol:cluster-2",
      after("d", () => put("d", ["b"], 7)),
    ),
  ).toBeUndefined();
  expect(contentAt("vol:cluster-2")).toEqual({ ...content, "Secret default/d": 7 });
});

test("nothing is deleted while the copy of a dependent keeps meeting a conflict", async () => {
  const move = await moverOf("the command");
  const content = await fill(families.before, false);
  const error = await move(source, "vol:cluster-2", async ({ name }) => {
    if (name === "d") throw new BackendError("conflict", "it belongs to another store");
  });
  expect(error).toContain("Secret default/d cannot be moved");
  expect(contentAt(source)).toEqual(content);
});

test("an owner stays if its dependent's copy is lost, and cannot be made again", async () => {
  const move = await moverOf("mix()");
  const content = await fill({ a: ["b"], b: [] });
  let isLost = false;
  const loseCopy = after("b", async () => {
    await using target = await open("vol:shared");
    await target.delete({ kind: "Secret", namespace: "default", name: "a" });
    isLost = true;
  });
  await move(source, "vol:shared", async (ref, isDone) => {
    if (isLost && ref.name === "a") throw new BackendError("conflict", "the name is taken");
    await loseCopy(ref, isDone);
  });
  expect(contentAt(source)).toEqual(content);
});

test("an owner keeps an edit that it got before the move was taken back", async () => {
  const move = await moverOf("the command");
  const content = await fill(families.before);
  await move(source, "vol:shared", failure(({ name }) => name === "b").onWrite);
  await put("a", [], 7);
  expect(await deleteDivergedCopy((await move("vol:shared", source)) ?? "")).toBe(true);
  expect(await move("vol:shared", source)).toBeUndefined();
  expect(contentAt(source)).toEqual({ ...content, "Secret default/a": 7 });
});
