/**
 * Lets a new file stay empty for a moment, as a busy disk does. The file calls of one process
 * advance in step, and a read takes more steps than a write, so a race alone seldom sees that.
 */

import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { currentScope, runOutsideScopes } from "../leaks/requirement-scope.ts";
import { type Call, isContent, mayCreate, type Wrapper, writeFileInSteps } from "./in-steps.ts";

/** More turns of the event loop than reading a file takes, however long each of them is. */
const delayTurns = 10;

const slowedScopes = new Set<unknown>();
let restorers: readonly (() => void)[] = [];

// These wrappers come before the subject loads, and stay, because `promisify` and fs-extra keep the
// functions that they find.
wrap(fs, "open", callBackLater);
wrap(fs, "writeFile", writeFileInSteps);
syncBuiltinESMExports();

/** During the action, the current check, and no other, waits after it has created a file. */
export async function withSlowWrites<T>(action: () => Promise<T>): Promise<T> {
  const scope = currentScope();
  if (scope === undefined) return await action();
  if (slowedScopes.size === 0) {
    restorers = [
      wrap(fs.promises, "open", resolveLater),
      wrap(fs.promises, "writeFile", supplyDataLater),
      wrap(fs.promises, "appendFile", supplyDataLater),
    ];
    syncBuiltinESMExports();
  }
  slowedScopes.add(scope);
  try {
    return await action();
  } finally {
    slowedScopes.delete(scope);
    if (slowedScopes.size === 0) {
      for (const restore of restorers) restore();
      syncBuiltinESMExports();
    }
  }
}

/** Returns a function that undoes it. */
function wrap(owner: object, name: string, wrapper: Wrapper): () => void {
  const original = Reflect.get(owner, name) as () => unknown;
  const wrapped = new Proxy(original, {
    apply(target, self, given: unknown[]) {
      const call: Call = (args) => Reflect.apply(target, self, args);
      return slowedScopes.has(currentScope()) ? wrapper(call, given) : call(given);
    },
  });
  Reflect.set(owner, name, wrapped);
  return () => {
    if (Reflect.get(owner, name) === wrapped) Reflect.set(owner, name, original);
  };
}

/** Streams and `writeFileInSteps` call this `open` too. */
function callBackLater(call: Call, args: readonly unknown[]): unknown {
  const callback = args.at(-1);
  if (!mayCreate(args[1]) || typeof callback !== "function") return call(args);
  const late = async (error: unknown, descriptor: number): Promise<void> => {
    if (error === null) await delay();
    callback(error, descriptor);
  };
  return call([...args.slice(0, -1), late]);
}

async function resolveLater(call: Call, args: readonly unknown[]): Promise<unknown> {
  const handle = await call(args);
  if (mayCreate(args[1])) await delay();
  return handle;
}

/** `writeFile` creates the file before it asks an iterable for the data. */
function supplyDataLater(call: Call, args: readonly unknown[]): unknown {
  const [path, data, options] = args;
  if (!isContent(data)) return call(args);
  async function* late(): AsyncGenerator {
    await delay();
    yield data;
  }
  return call([path, late(), options]);
}

async function delay(): Promise<void> {
  for (let turn = 0; turn < delayTurns; turn++) await runOutsideScopes(() => sleep(1));
}
