/** Runs the suite as a library on backends with one habit each, and prints the results as JSON. */

import { spawn } from "node:child_process";
import { createSocket } from "node:dgram";
import { EventEmitter, once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { createServer as createHttpServer, get } from "node:http";
import { type AddressInfo, connect, createServer } from "node:net";
import { setInterval as setModuleInterval } from "node:timers";
import { setTimeout as sleep } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import {
  currentRequirement,
  isConformant,
  requirements,
  runSuite,
  type Subject,
} from "@engenho/conformance";
import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";

/** Starts something while a store opens, and returns a function that ends it. */
type Habit = (directory: string) => Promise<() => unknown>;

const server = createHttpServer((_, response) => response.end()).listen(0, "127.0.0.1");
await once(server, "listening");
const { port } = server.address() as AddressInfo;

const handles: Readonly<Record<string, Habit>> = {
  async timeout() {
    const timer = setTimeout(() => {}, 60_000);
    return () => clearTimeout(timer);
  },
  async interval() {
    const timer = setModuleInterval(() => {}, 60_000);
    return () => clearInterval(timer);
  },
  async sleep() {
    const closing = new AbortController();
    sleep(60_000, undefined, { signal: closing.signal }).catch(() => {});
    return () => closing.abort();
  },
  async socket() {
    const socket = connect(port, "127.0.0.1");
    await once(socket, "connect");
    return () => socket.destroy();
  },
  async server() {
    const own = createServer().listen(0, "127.0.0.1");
    await once(own, "listening");
    return () => own.close();
  },
  async udp() {
    const socket = createSocket("udp4").bind(0, "127.0.0.1");
    await once(socket, "listening");
    return () => once(socket.close(), "close");
  },
  async process() {
    const child = spawn("sleep", ["60"]);
    await once(child, "spawn");
    return () => child.kill("SIGKILL") && once(child, "close");
  },
  async thread() {
    const worker = new Worker("setInterval(() => {}, 60_000)", { eval: true });
    await once(worker, "online");
    return () => worker.terminate();
  },
  async file(directory) {
    const descriptor = openSync(`${directory}/journal`, "w");
    return () => closeSync(descriptor);
  },
};

/** The runtime keeps timers and sockets for these, which a backend cannot close. */
async function useSharedClients(): Promise<() => void> {
  const signal = AbortSignal.timeout(60_000);
  await (await fetch(`http://127.0.0.1:${port}`, { signal })).text();
  const [response] = await once(get({ host: "127.0.0.1", port, timeout: 60_000 }), "response");
  await once(response.resume(), "end");
  return () => {};
}

async function throwInTimer(): Promise<() => void> {
  await new Promise<void>((resolve) => {
    setTimeout(() => {
      resolve();
      if (currentRequirement() !== undefined) throw new Error("stray");
    });
  });
  return () => {};
}

async function rejectUnhandled(): Promise<() => void> {
  if (currentRequirement() !== undefined) void Promise.reject(new Error("stray"));
  return () => {};
}

/** Bun drops the frame of a tail call, so the stack begins in its own EventEmitter. */
async function leakInTailCall(): Promise<() => void> {
  new EventEmitter().on("start", () => setInterval(() => {}, 60_000)).emit("start");
  return () => {};
}

/** "conformant", or else the first failure. */
async function judge(habit: Habit, closes: boolean): Promise<string | undefined> {
  const left: (() => unknown)[] = [];
  const subject: Subject = {
    name: "habit",
    async open({ directory }) {
      const end = await habit(directory);
      const inner = await createInMemoryBackend();
      let isClosed = false;
      return wrapBackend(inner, {
        async close() {
          await inner.close();
          if (isClosed) return;
          isClosed = true;
          if (closes) await end();
          else left.push(end);
        },
      });
    },
  };
  const report = await runSuite([subject], requirements, {
    filter: "CORE-001",
    repeatFailures: false,
  });
  for (const end of left) await end();
  const [result] = report.subjects;
  return isConformant(report)
    ? "conformant"
    : (result?.requirements[0]?.message ?? result?.errors[0]);
}

const closed: Record<string, unknown> = { "shared clients": await judge(useSharedClients, true) };
const leaked: Record<string, unknown> = {};
for (const [name, habit] of Object.entries(handles)) {
  closed[name] = await judge(habit, true);
  leaked[name] = await judge(habit, false);
}
leaked["tail call"] = await judge(leakInTailCall, false);
const strays = [await judge(throwInTimer, true), await judge(rejectUnhandled, true)];
console.log(JSON.stringify({ closed, leaked, strays }));
// Nothing can clear the timer of the tail call.
process.exit();
