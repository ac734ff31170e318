/** Lets a child process see the calls of `node:fs`. */

import type { PathLike } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { fileURLToPath } from "node:url";
import { fs, runtime } from "../../runtime/current.ts";
import {
  type Call,
  copyInSteps,
  createInSteps,
  removeInSteps,
  type Wrapper,
  writeFileInSteps,
} from "./in-steps.ts";

export interface FileCall {
  /** The function's name, without `Sync`. */
  readonly name: string;
  /** The file that it opens, if it opens one by its path. For a copy, that is the target. */
  readonly path: string | undefined;
  readonly flags: string | number | undefined;
  readonly mode: unknown;
}

/** Runs before the call. If it returns an error, the call fails with that. */
type Listener = (call: FileCall) => Error | void;

/** Calls that only look at a directory, as the first step of a lock may. */
const probes = ["exists", "access", "stat", "lstat", "readdir"];

const names = [
  ...probes,
  "open",
  "readFile",
  "writeFile",
  "appendFile",
  "write",
  "writev",
  "truncate",
  "ftruncate",
  "rename",
  "unlink",
  "rm",
  "rmdir",
  "mkdir",
  "copyFile",
  "cp",
  "link",
  "symlink",
];

let listener: Listener | undefined;
let endListener: ((call: FileCall) => void) | undefined;

/** The listener's own file calls are not reported. */
export function onFileCall(given: Listener | undefined): void {
  listener = given;
}

/** Runs after each call, before its caller learns the result. Its own calls are not reported. */
export function afterFileCall(given: ((call: FileCall) => void) | undefined): void {
  endListener = given;
}

function notifyEnd(call: FileCall): void {
  const current = endListener;
  endListener = undefined;
  try {
    current?.(call);
  } finally {
    endListener = current;
  }
}

type Style = "sync" | "callback" | "promise" | "handle";

function reportingEnd(call: Call, name: string, style: Style): Call {
  return (args) => {
    const report = (): void => notifyEnd(describe(name, style === "handle" ? [] : args));
    if (style === "promise" || style === "handle")
      return (call(args) as Promise<unknown>).finally(report);
    const callback = args.at(-1);
    if (style === "callback" && typeof callback === "function") {
      const reportFirst = (...results: unknown[]): void => {
        report();
        callback(...results);
      };
      return call([...args.slice(0, -1), reportFirst]);
    }
    try {
      return call(args);
    } finally {
      report();
    }
  };
}

function notify(name: string, args: readonly unknown[]): Error | void {
  const current = listener;
  listener = undefined;
  try {
    return current?.(describe(name, args));
  } finally {
    listener = current;
  }
}

function describe(name: string, [first, second, third]: readonly unknown[]): FileCall {
  if (probes.includes(name)) return { name, path: undefined, flags: "r", mode: undefined };
  if (name === "open") {
    const flags = typeof second === "string" || typeof second === "number" ? second : "r";
    return { name, path: pathOf(first), flags, mode: third };
  }
  if (name === "readFile") return { name, path: pathOf(first), flags: "r", mode: undefined };
  if (name === "writeFile") {
    const { flag = "w", mode } = (third ?? {}) as { flag?: string; mode?: unknown };
    return { name, path: pathOf(first), flags: flag, mode };
  }
  if (name === "copyFile" && first !== second && fs.existsSync(first as PathLike)) {
    const isExclusive = (Number(third) & fs.constants.COPYFILE_EXCL) !== 0;
    return { name, path: pathOf(second), flags: isExclusive ? "wx" : "w", mode: undefined };
  }
  return { name, path: undefined, flags: undefined, mode: undefined };
}

function pathOf(file: unknown): string | undefined {
  if (file instanceof URL) return fileURLToPath(file);
  return typeof file === "string" ? file : undefined;
}

function wrap(owner: object, style: Style, inSteps: Readonly<Record<string, Wrapper>> = {}): void {
  for (const name of names) {
    const key = style === "sync" ? `${name}Sync` : name;
    const original = Reflect.get(owner, key) as ((...args: unknown[]) => unknown) | undefined;
    if (original === undefined) continue;
    const split = inSteps[name];
    // A proxy keeps the symbols that `promisify` reads.
    const wrapped = new Proxy(original, {
      apply(target, self, args: unknown[]) {
        const error = notify(name, style === "handle" ? [] : args);
        const plain: Call = (given) => Reflect.apply(target, self, given);
        const call = endListener === undefined ? plain : reportingEnd(plain, name, style);
        if (error === undefined) return split === undefined ? call(args) : split(call, args);
        if (style === "sync") throw error;
        if (style === "callback") return process.nextTick(args.at(-1) as () => void, error);
        return Promise.reject(error);
      },
    });
    Reflect.set(owner, key, wrapped);
  }
}

/** Call it before other modules load, because they may keep the functions that they find. */
export async function interceptFileCalls(): Promise<void> {
  wrap(fs, "sync", { rm: removeInSteps, writeFile: createInSteps });
  wrap(fs, "callback", { writeFile: writeFileInSteps, cp: copyInSteps });
  wrap(fs.promises, "promise", { cp: copyInSteps });
  syncBuiltinESMExports();
  // Node does not export the class of file handles. This comes last, because opening one fixes
  // the named exports on Deno.
  const handle = await fs.promises.open(process.execPath);
  wrap(Object.getPrototypeOf(handle) as object, "handle");
  await handle.close();
  runtime?.followFileCalls((replaced) => {
    notify(replaced === undefined ? "write" : "writeFile", [replaced]);
  });
}
