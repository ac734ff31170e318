/** Detects leaked timers, sockets, servers, file watchers, child processes and worker threads. */

import { createHook } from "node:async_hooks";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { Agent, ClientRequest } from "node:http";
import type { Socket } from "node:net";
import type { Worker } from "node:worker_threads";
import { displayPlace, stackPlaces } from "@engenho/sdk/internal";
import { followChannels } from "../../runtime/channel-handles.ts";
import { runtime } from "../../runtime/current.ts";
import type { AnyFunction, NewHandle } from "../../runtime/runtime.ts";
import { currentScope, type RequirementScope, type LiveHandle } from "./requirement-scope.ts";

/** Types of asynchronous resources that Node destroys the moment they are closed. */
const handleTypes: ReadonlyMap<string, string> = new Map([
  ["Timeout", "a timer"],
  ["TCPWRAP", "a TCP socket"],
  ["TCPSERVERWRAP", "a TCP server"],
  ["PIPEWRAP", "a pipe"],
  ["PIPESERVERWRAP", "a pipe server"],
  ["UDPWRAP", "a UDP socket"],
  ["PROCESSWRAP", "a child process"],
  ["FSEVENTWRAP", "a file watcher"],
  ["STATWATCHER", "a file watcher"],
  ["SIGNALWRAP", "a signal listener"],
]);

/** Stack frames to capture. Fewer for timers, because many clients create one per call. */
const timerFrames = 10;
const mostFrames = 32;

const owners = new Map<number, RequirementScope>();

const hook = createHook({
  // Skipping promises makes the hook cheap.
  trackPromises: false,
  init(asyncId, type, _trigger, resource) {
    const what = handleTypes.get(type);
    const scope = what === undefined ? undefined : currentScope();
    if (what === undefined || scope === undefined || scope.ended) return;
    const timer = type === "Timeout" && { timer: resource as NodeJS.Timeout };
    scope.handles.set(asyncId, {
      what,
      origin: captureOrigin(timer ? timerFrames : mostFrames),
      ...timer,
      ...((type === "TCPWRAP" || type === "PIPEWRAP") && { stream: resource }),
    });
    owners.set(asyncId, scope);
  },
  destroy(asyncId) {
    owners.get(asyncId)?.handles.delete(asyncId);
    owners.delete(asyncId);
  },
});

runtime?.install();

/** Returns the functions that stop it. */
function followHandles(): readonly (() => void)[] {
  if (runtime !== undefined) return [runtime.followTimers(onHandle), followChannels(onHandle)];
  hook.enable();
  return [() => hook.disable()];
}

/** Without hooks, nothing reports the end of a timer, so a scope drops ended ones this often. */
const handlesPerSweep = 1_000;

function onHandle(handle: NewHandle, below: AnyFunction): void {
  const scope = currentScope();
  if (scope === undefined || scope.ended) return;
  const { handles } = scope;
  if (handles.size % handlesPerSweep === 0)
    for (const [key, each] of handles) if (each.timer && !each.isAlive?.()) handles.delete(key);
  const origin = captureOrigin(handle.timer ? timerFrames : mostFrames, below);
  handles.set(handle, { ...handle, origin });
}

// A worker's async resource lives until garbage collection, so check the worker's own state.
function onWorker(message: unknown): void {
  const scope = currentScope();
  if (scope === undefined || scope.ended) return;
  const { worker } = message as { worker: Worker };
  let hasExited = false;
  worker.once("exit", () => (hasExited = true));
  scope.handles.set(worker, {
    what: "a worker thread",
    origin: captureOrigin(mostFrames, onWorker),
    isAlive: () => !hasExited && worker.threadId !== -1,
  });
}

/** The scope that last used each socket of an HTTP agent. */
const borrowers = new WeakMap<Socket, RequirementScope | undefined>();

// An agent may serve the whole process. Its socket belongs to the latest request, until it is idle.
function onHttpRequest(message: unknown): void {
  const { request } = message as { request: ClientRequest & { agent?: Partial<Agent> } };
  const { agent } = request;
  if (agent === undefined) return;
  const scope = currentScope();
  const origin = captureOrigin(timerFrames, onHttpRequest);
  request.once("socket", (socket) => {
    borrowers.get(socket)?.handles.delete(socket);
    borrowers.set(socket, scope);
    if (scope === undefined || scope.ended) return;
    const isIdle = (): boolean =>
      Object.values(agent.freeSockets ?? {})
        .flat()
        .includes(socket);
    const isAlive = (): boolean => !socket.destroyed && !isIdle();
    scope.handles.set(socket, { what: "an HTTP connection", origin, isAlive });
  });
}

let users = 0;
let stoppers: readonly (() => void)[] = [];

/** Records the handles of every scope until the returned function is called. */
export function trackHandles(): () => void {
  if (users++ === 0) {
    // Node creates these streams on first use. Do that now, so that they are not reported as leaks.
    void [process.stdout, process.stderr];
    stoppers = followHandles();
    subscribe("http.client.request.created", onHttpRequest);
    subscribe("worker_threads", onWorker);
  }
  let released = false;
  return () => {
    if (released) return;
    released = true;
    if (--users > 0) return;
    for (const stop of stoppers) stop();
    unsubscribe("http.client.request.created", onHttpRequest);
    unsubscribe("worker_threads", onWorker);
    owners.clear();
  };
}

/** A handle that is alive although its stores are closed. */
export interface LeftHandle {
  readonly handle: LiveHandle;
  /** For example `a timer made at src/driver.ts:12:5`. */
  readonly description: string;
  /** Whether a library's connection pool created it. */
  readonly isPooled: boolean;
  /** Whether a library created it, and not the author's own code. */
  readonly isLibrary: boolean;
}

/** The handles of a scope that are still alive, except those that a backend cannot close. */
export function leftHandles(scope: RequirementScope): LeftHandle[] {
  const left: LeftHandle[] = [];
  for (const handle of scope.handles.values()) {
    if (handle.isAlive?.() === false) continue;
    const frames = stackFrames(handle.origin.stack ?? "");
    if (handle.what === "a timer" ? isRuntimeTimer(frames) : isRuntimePool(frames)) continue;
    const description = handle.what + describeOrigin(frames);
    const isLibrary = frames.find((place) => !isInternal(place))?.includes("node_modules") === true;
    left.push({ handle, description, isPooled: frames.some(isLibraryPool), isLibrary });
  }
  return left;
}

/** The pending timers of a scope, except those that Node created. */
export function pendingTimers({ handles }: RequirementScope): readonly NodeJS.Timeout[] {
  return [...handles.values()].flatMap(({ timer, origin }) =>
    timer === undefined || isRuntimeTimer(stackFrames(origin.stack ?? "")) ? [] : [timer],
  );
}

/** Stops tracking a scope whose result is final. */
export function forgetHandles(scope: RequirementScope): void {
  for (const id of scope.handles.keys()) if (typeof id === "number") owners.delete(id);
  scope.handles.clear();
}

/** Names where a handle was created and, if that is inside a dependency, who called it. */
function describeOrigin(frames: readonly string[]): string {
  const places = frames.filter((frame) => !isInternal(frame));
  const [first] = places;
  if (first === undefined) return "";
  const caller = places.find((place) => !place.includes("/node_modules/"));
  const via =
    caller === undefined || caller === first ? "" : `, called from ${displayPlace(caller)}`;
  return ` made at ${displayPlace(first)}${via}`;
}

function captureOrigin(
  frames: number,
  below: AnyFunction = captureOrigin,
): { readonly stack?: string } {
  const origin: { stack?: string } = {};
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = frames;
  Error.captureStackTrace(origin, below);
  Error.stackTraceLimit = limit;
  return origin;
}

/** The places in a stack, without those of this file. */
function stackFrames(stack: string): string[] {
  return stackPlaces(stack).filter((place) => !place.replace(/:\d+:\d+$/, "").endsWith(ownFile));
}

const ownFile = import.meta.url.slice(import.meta.url.lastIndexOf("/") + 1);

function isInternal(place: string): boolean {
  return place.startsWith("node:");
}

/** Whether Node created the timer, as for a socket timeout. A backend cannot clear those. */
function isRuntimeTimer(frames: readonly string[]): boolean {
  const caller = frames.find((place) => !/^node:(?:internal\/)?(?:timers|async_hooks)/.test(place));
  if (caller === undefined || !isInternal(caller)) return false;
  // A tail call may have removed the author's frame, so the stack counts only where it has to.
  return runtime?.showsOwnTimers ?? true;
}

/** A socket of the global `fetch`, which cannot be closed, or one that `onHttpRequest` follows. */
function isRuntimePool(frames: readonly string[]): boolean {
  // The agent's module is `internal/http/agent` in Node, and `_http_agent` in Deno.
  const pools = /^node:(?:internal\/deps\/undici|_http_agent|internal\/http\/agent)/;
  return frames.some((place) => pools.test(place));
}

/** Pools have no common interface, but nearly all say what they are in a package or file name. */
function isLibraryPool(place: string): boolean {
  const [, ...inPackages] = place.split("node_modules");
  return /pool|undici/i.test(inPackages.at(-1) ?? "");
}
