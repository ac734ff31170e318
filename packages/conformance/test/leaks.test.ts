import { once } from "node:events";
import { spawn } from "node:child_process";
import { createSocket } from "node:dgram";
import { unwatchFile, watch, watchFile } from "node:fs";
import { open, writeFile } from "node:fs/promises";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { afterEach, describe, expect, test } from "vitest";
import type { StoreContext } from "../src/subject/subject.ts";
import { fakeBackend, fakeSubject, runAll, runOne, requirement } from "./support/fake-backend.ts";

/** Creates a handle in a store's directory, and returns a function that closes it. */
type Maker = (directory: string) => Promise<() => unknown>;

const makers: Readonly<Record<string, { readonly what: string; readonly make: Maker }>> = {
  timeout: {
    what: "a timer",
    make: async () => {
      const timer = setTimeout(() => {}, 60_000);
      return () => clearTimeout(timer);
    },
  },
  "unref'd interval": {
    what: "a timer",
    make: async () => {
      const timer = setInterval(() => {}, 60_000).unref();
      return () => clearInterval(timer);
    },
  },
  server: {
    what: "a TCP server",
    make: async () => {
      const server = createServer().listen(0);
      await once(server, "listening");
      return async () => {
        server.close();
        await once(server, "close");
      };
    },
  },
  socket: {
    what: "a TCP socket",
    make: async () => {
      const server = createServer().listen(0);
      await once(server, "listening");
      const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
      const [[peer]] = await Promise.all([once(server, "connection"), once(socket, "connect")]);
      return async () => {
        socket.destroy();
        peer.destroy();
        server.close();
        await once(server, "close");
      };
    },
  },
  "UDP socket": {
    what: "a UDP socket",
    make: async () => {
      const socket = createSocket("udp4");
      socket.bind(0, "127.0.0.1");
      await once(socket, "listening");
      return () => socket.close();
    },
  },
  "child process": {
    what: "a child process",
    make: async () => {
      const child = spawn("sleep", ["60"]);
      await once(child, "spawn");
      return async () => {
        child.kill("SIGKILL");
        await once(child, "close");
      };
    },
  },
  worker: {
    what: "a worker thread",
    make: async () => {
      const worker = new Worker("setInterval(() => {}, 60_000)", { eval: true });
      await once(worker, "online");
      return () => worker.terminate();
    },
  },
  "file watcher": {
    what: "a file watcher",
    make: async (directory) => {
      const watcher = watch(directory);
      return () => watcher.close();
    },
  },
  "polling file watcher": {
    what: "a file watcher",
    make: async (directory) => {
      watchFile(directory, () => {});
      return () => unwatchFile(directory);
    },
  },
  "open file": {
    what: "the open file journal",
    make: async (directory) => {
      const file = await open(join(directory, "journal"), "w");
      return () => file.close();
    },
  },
};

/** Closes what a leaking subject left, so that the next test starts clean. */
const leftovers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of leftovers.splice(0)) await close();
});

function subjectOver(make: Maker, closes: boolean) {
  return fakeSubject({
    open: async ({ directory }: StoreContext) => {
      const release = await make(directory);
      return fakeBackend({
        close: async () => void (closes ? await release() : leftovers.push(release)),
      });
    },
  });
}

describe.each(Object.entries(makers))("%s", (_, { what, make }) => {
  // A descriptor says which file it is, not who opened it.
  const place = what.startsWith("the open file") ? undefined : /leaks\.test\.ts:\d+:\d+/;

  test("closed with the backend is not a leak", async () => {
    const report = await runOne(() => {}, subjectOver(make, true));
    expect(report).toMatchObject({ status: "passed" });
  });

  test("left behind is a leak, and the message says where it was made", async () => {
    const report = await runOne(() => {}, subjectOver(make, false));
    expect(report.status).toBe("failed");
    expect(report.message).toContain(`leaked ${what}${place === undefined ? ":" : " made at "}`);
    expect(report.message).toMatch(place ?? "");
  });
});

describe("attribution", () => {
  test("a leak is the failure of the requirement that made it, and of no other", async () => {
    const bystander = (id: string) =>
      requirement(id, async () => {
        clearTimeout(setTimeout(() => {}, 60_000));
      });
    const leaking = requirement("T-2", () => {
      const timer = setTimeout(() => {}, 60_000);
      leftovers.push(() => clearTimeout(timer));
    });
    const result = await runAll([bystander("T-1"), leaking, bystander("T-3")]);
    expect(result.requirements.map(({ status }) => status)).toEqual(["passed", "failed", "passed"]);
  });
});

describe("no false alarms", () => {
  test("Node's own timers are not leaks", async () => {
    const report = await runOne(async () => {
      // A backend cannot clear either: Node owns the first timer, and the second refreshes its
      // cached date.
      AbortSignal.timeout(60_000);
      const server = createHttpServer((_, response) => response.end("ok")).listen(0, "127.0.0.1");
      await once(server, "listening");
      const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
      await response.text();
      server.closeAllConnections();
      server.close();
      await once(server, "close");
    });
    expect(report).toMatchObject({ status: "passed" });
  });

  test("files that were closed, renamed and removed are not leaks", async () => {
    const report = await runOne(
      () => {},
      fakeSubject({
        open: async ({ directory }) => {
          await Promise.all(
            Array.from({ length: 20 }, (_, n) => writeFile(join(directory, `${n}`), "x")),
          );
          return fakeBackend();
        },
      }),
    );
    expect(report).toMatchObject({ status: "passed" });
  });
});
