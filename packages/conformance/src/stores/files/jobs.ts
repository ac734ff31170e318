/** What the store's process does in the tests of its files. */

import { closeSync, constants, openSync, readSync, statSync, writeSync } from "node:fs";
import { resolve, sep } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { StoreBackend } from "@engenho/sdk";
import { errorLine } from "../../subject/error-line.ts";
import type { StorePlace } from "../../subject/store-place.ts";
import { descriptors } from "../children/channel.ts";
import { followHelpers, helpers, serveParent } from "../children/serve-parent.ts";
import { type FileCall, onFileCall } from "./file-calls.ts";
import type { Checkpoint, Job, Lifecycle, Moment, Result, Visit } from "./messages.ts";

type Open = () => Promise<StoreBackend>;

export function serveJobs(): void {
  serveParent<Result>(async (job: Job, { open, place, reply }) => {
    const running = job.type === "visit" ? visit(open, job) : runLifecycle(open, job, place);
    reply(await running.catch((error: unknown) => ({ error: errorLine(error) })));
  });
}

async function visit(open: Open, { kind, format, write }: Visit): Promise<Result> {
  onFileCall(refuseUnreadable);
  let names: readonly string[] | undefined;
  const backend = await open();
  try {
    const { items } = await backend.list(kind, undefined, format);
    names = items.map(({ ref }) => ref.name);
    if (write !== undefined) await backend.apply(write.format, write.body);
    return { names };
  } catch (error) {
    return { names, error: errorLine(error) };
  } finally {
    await backend.close();
  }
}

/** The kernel lets root read any file, and tests often run as root. */
function refuseUnreadable({ path, flags }: FileCall): Error | undefined {
  const reads =
    typeof flags === "number" ? (flags & constants.O_WRONLY) === 0 : /[r+]/.test(flags ?? "");
  if (path === undefined || !reads || !isUnreadable(path)) return undefined;
  const error = new Error(`EACCES: permission denied, open '${path}'`);
  return Object.assign(error, { code: "EACCES", errno: -13, syscall: "open", path });
}

function isUnreadable(path: string): boolean {
  try {
    return (statSync(path).mode & 0o400) === 0;
  } catch {
    return false; // The call itself reports this error.
  }
}

async function runLifecycle(open: Open, job: Lifecycle, place: StorePlace): Promise<Result> {
  let phase: Moment["phase"] = "open";
  let acknowledged = 0;
  const checkpoint = (): void => {
    const message: Checkpoint = { phase, acknowledged, helpers: [...helpers] };
    writeSync(descriptors.checkpoints, `${JSON.stringify(message)}\n`);
    readSync(descriptors.checkpoints, Buffer.alloc(1));
  };
  const enter = (next: Moment["phase"]): void => {
    phase = next;
    checkpoint();
  };
  followHelpers(checkpoint);
  onFileCall((call) => {
    if (call.flags === "r") return;
    checkpoint();
    if (emptyTarget(call, place)) checkpoint();
  });

  const backend = await open();
  for (const call of job.calls) {
    enter("write");
    if (call.verb === "apply") await backend.apply(call.format, call.body);
    else await backend.delete(call.ref);
    acknowledged++;
  }
  enter("idle");
  await sleep(job.idleMs);
  enter("close");
  await backend.close();
  // Only now may the files hold enough old versions for an open to compact them.
  enter("open");
  const reopened = await open();
  enter("close");
  await reopened.close();
  checkpoint();
  return {};
}

/**
 * `writeFile` and `copyFile` empty their target and fill it, in two system calls. Making the first
 * of them here lets the observer see the moment between the two, however short it is.
 */
function emptyTarget({ name, path, flags, mode = 0o666 }: FileCall, place: StorePlace): boolean {
  if (name === "open" || path === undefined || (flags !== "w" && flags !== "w+")) return false;
  if (!resolve(path).startsWith(place.directory + sep)) return false;
  // The call could not open a read-only file again.
  if (typeof mode !== "number" || (mode & 0o200) === 0) return false;
  try {
    closeSync(openSync(path, flags, mode));
    return true;
  } catch {
    return false; // The call itself reports this error.
  }
}
