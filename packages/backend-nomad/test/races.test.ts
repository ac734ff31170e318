/** Locks, event timing and connections, on a real Nomad server. */

import { AsyncLocalStorage, createHook } from "node:async_hooks";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { createServer, type ServerResponse } from "node:http";
import { connect, type Socket } from "node:net";
import { pipeline } from "node:stream";
import { createServer as createTlsServer } from "node:tls";
import { BackendError, type Revision, type WatchEvent } from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { ApiClient } from "../src/api/api-client.ts";
import { readSource } from "../src/jobs/job-history.ts";
import { KnownJobs } from "../src/jobs/known-jobs.ts";
import { listen, startProxy } from "./proxy.ts";
import { asHcl, failureOf, jobFile, jsonJob, open, sandboxes, server, shown } from "./support.ts";

const sandbox = sandboxes();
const lockOfWeb = `var/engenho/locks/${createHash("sha256").update("web").digest("hex")}`;
const isRegistration = (call: string): boolean => call.startsWith("POST /v1/jobs?");

describe.skipIf(server === undefined)("locks", () => {
  test("races of two handles with one ifRevision have one winner each", async () => {
    const box = await sandbox();
    const handles = [await box.open(), await box.open()] as const;
    const race = async (ID: string, round: number, ifRevision: Revision | "absent") => {
      const results = await Promise.allSettled(
        handles.map((handle, writer) => {
          const Meta = { round: `${round}`, writer: `${writer}` };
          return handle.apply("json", jsonJob({ ID, Type: "batch", Meta }), { ifRevision });
        }),
      );
      const winners = results.flatMap((each) => (each.status === "fulfilled" ? each.value : []));
      const losers = results.flatMap((each) => (each.status === "rejected" ? each.reason : []));
      expect(losers).toMatchObject([{ code: "conflict", outcome: "none" }]);
      return winners[0]?.revision ?? "absent";
    };
    // Each job is created once, and replaced three times.
    const jobs = process.env["SOAK"] === "true" ? 50 : 10;
    for (let job = 0; job < jobs; job++) {
      let revision: Revision | "absent" = "absent";
      for (let round = 0; round < 4; round++) revision = await race(`job${job}`, round, revision);
    }
    for (const handle of handles) await handle.close();
    expect(await box.request("GET", "vars")).toEqual([]);
  });

  test("a delete and an apply with one ifRevision do not both succeed", async () => {
    const box = await sandbox();
    const one = await box.open();
    const other = await box.open();
    for (let round = 0; round < 20; round++) {
      const ID = `job${round}`;
      const { ref, revision: ifRevision } = await one.apply("json", jsonJob({ ID }));
      const results = await Promise.allSettled([
        one.delete(ref, { ifRevision }),
        other.apply("json", jsonJob({ ID, Priority: 70 }), { ifRevision }),
      ]);
      expect(results.map(({ status }) => status).toSorted()).toEqual(["fulfilled", "rejected"]);
    }
  });

  test("the lock of a crashed process expires", async () => {
    const box = await sandbox();
    await box.request("POST", lockOfWeb, { Items: { job: "web" } });
    const store = await box.open();
    expect(await store.apply("hcl", jobFile("web"))).toMatchObject({ operation: "created" });
  });

  test.for(["arrives", "is cut off", "never arrives"])(
    "a slow registration keeps its lock beyond the lease if a renewal's response %s",
    async (fate) => {
      const box = await sandbox();
      const renewed = Promise.withResolvers<void>();
      const isSending = Promise.withResolvers<void>();
      let lockWrites = 0;
      const address = await startProxy(box.cluster.address, async (call, response) => {
        if (call.startsWith(`POST /v1/${lockOfWeb}`)) {
          // The first write takes the lock. The renewals after it take longer than the lease.
          if (++lockWrites === 8) renewed.resolve();
          if (lockWrites === 2 && fate === "is cut off")
            response.writeHead = () => response.destroy();
          if (lockWrites === 2 && fate === "never arrives")
            Object.assign(response, { write: () => true, end: () => response });
        }
        if (!isRegistration(call)) return;
        isSending.resolve();
        await renewed.promise;
      });
      const slow = await box.open({ address });
      const other = await box.open();
      const slowApply = slow.apply("hcl", jobFile("web"), { ifRevision: "absent" });
      await isSending.promise;
      const otherApply = other.apply("json", jsonJob({ ID: "web" }), { ifRevision: "absent" });
      expect(await failureOf(otherApply)).toMatchObject({ code: "conflict" });
      expect(await slowApply).toMatchObject({ operation: "created" });
      await expect.poll(() => box.request("GET", "vars")).toEqual([]);
    },
  );

  test("with lock: false, no variable is touched and diagnostics warn", async () => {
    const box = await sandbox();
    const calls: string[] = [];
    const address = await startProxy(box.cluster.address, (call) => calls.push(call));
    const store = await box.open({ address, lock: false });
    await store.apply("hcl", jobFile("web"));
    expect(calls.filter((call) => call.includes("/var"))).toEqual([]);
    expect(store.diagnostics()["warnings"]).toEqual([expect.stringContaining("may both succeed")]);
  });
});

describe.skipIf(server === undefined)("events", () => {
  test("an event that arrives before its source can be read still shows the source", async () => {
    const box = await sandbox();
    let isEarly = true;
    const address = await startProxy(box.cluster.address, (call, response) => {
      if (!call.includes("/submission") || !isEarly) return;
      isEarly = false;
      response.writeHead(404).end("job source not found");
    });
    const reader = await box.open({ address });
    const events: WatchEvent[] = [];
    const watch = await reader.watch("Job", undefined, "hcl");
    await (await box.open()).apply("hcl", jobFile("web"));
    for await (const event of watch) {
      if (event.type !== "bookmark") events.push(event);
      if (event.type === "added") break;
    }
    expect(isEarly).toBe(false);
    expect(events).toMatchObject([{ type: "added", resource: { body: jobFile("web") } }]);
  });

  test("a handle does not read back the sources that it has written", async () => {
    const box = await sandbox();
    const calls: string[] = [];
    const address = await startProxy(box.cluster.address, (call) => calls.push(call));
    const store = await box.open({ address });
    for (const name of ["one", "two", "six"]) await store.apply("hcl", jobFile(name));
    // The first read shows that the server keeps sources of this size.
    expect(calls.filter((call) => call.includes("/submission"))).toHaveLength(1);
  });

  test("the source of a later job with the same ID and version is not used", async () => {
    const box = await sandbox();
    const job = await box.parse(jobFile("web"));
    await box.register(job, Buffer.from("earlier"));
    const earlier = await box.job("web");
    await box.request("DELETE", "job/web?purge=true");
    await box.register(job, Buffer.from("later"));
    const client = new ApiClient({ address: box.cluster.address }, 60_000);
    onTestFinished(() => client.close());
    expect(await readSource(client, earlier)).toBeUndefined();
    expect(await readSource(client, await box.job("web"))).toMatchObject({ Source: "later" });
  });

  test("a write whose event never arrives is found by a reload", async () => {
    const box = await sandbox();
    const address = await startProxy(box.cluster.address, (call, response) => {
      if (call.includes("/event/stream")) response.writeHead(200).write("{}\n");
    });
    const store = await box.open({ address });
    const { ref, revision } = await store.apply("hcl", jobFile("web"));
    expect(await store.get(ref, "hcl")).toMatchObject({ revision });
  });

  test("a stream that ends with plain text is reopened without an error", async () => {
    const box = await sandbox();
    const streams: ServerResponse[] = [];
    const address = await startProxy(box.cluster.address, (call, response) => {
      if (call.includes("/event/stream") && streams.push(response) === 1)
        response.writeHead(200).end("{}\nsubscription closed by server\n");
    });
    const store = await box.open({ address });
    await store.apply("hcl", jobFile("web"));
    expect(streams.length).toBeGreaterThan(1);
    expect(store.diagnostics().lastError).toBeNull();
  });

  test("a job that is purged and created again while the store loads is not skipped", async () => {
    const box = await sandbox();
    await (await box.open()).apply("hcl", jobFile("web"));
    const replacement = jobFile("web", { job: 'meta { engenho_store = "engenho" }' });
    let hasChanged = false;
    const address = await startProxy(box.cluster.address, async (call) => {
      if (!call.includes("/submission") || hasChanged) return;
      hasChanged = true;
      await box.request("DELETE", "job/web?purge=true");
      await box.register(await box.parse(replacement), replacement);
    });
    expect(await shown(await box.open({ address }), "web")).toEqual(asHcl(replacement));
  });

  test("a registration that the server ignores is an error", async () => {
    const box = await sandbox();
    await (await box.open()).apply("hcl", jobFile("web"));
    const { JobModifyIndex } = await box.job("web");
    const address = await startProxy(box.cluster.address, (call, response) => {
      if (isRegistration(call)) response.end(JSON.stringify({ JobModifyIndex }));
    });
    const store = await box.open({ address });
    const error = await failureOf(store.delete(box.ref("web")));
    expect(error).toMatchObject({ code: "unsupported", outcome: "none" });
  });
});

describe.skipIf(server === undefined)("connections", () => {
  test("the handles of a process share 17 connections, and the last one closes them", async () => {
    const box = await sandbox();
    const sockets = new Set<Socket | null>();
    const address = await startProxy(box.cluster.address, (_, { socket }) => sockets.add(socket));
    const handles = await Promise.all(Array.from({ length: 8 }, () => box.open({ address })));
    const applies = handles.flatMap((handle, writer) =>
      Array.from({ length: 4 }, (_, job) => handle.apply("hcl", jobFile(`job-${writer}-${job}`))),
    );
    await Promise.all(applies);
    const openSockets = () => [...sockets].filter((socket) => !socket?.destroyed).length;
    // The shared pool and the shared event stream.
    expect(openSockets()).toBeLessThanOrEqual(16 + 1);

    // The connections outlive the handle that opened them, but not the last handle.
    const last = await box.open({ address });
    for (const handle of handles) await handle.close();
    await (await box.open()).apply("hcl", jobFile("late"));
    await expect.poll(() => last.resourceCount()).toBe(33);
    await last.close();
    await expect.poll(openSockets).toBe(0);
  });

  test("requests and the event stream work over mutual TLS", async () => {
    const box = await sandbox();
    const subject = ["-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1"];
    const args = ["req", "-x509", "-newkey", "ed25519", "-nodes", ...subject, "-keyout", "-"];
    const pem = execFileSync("openssl", args, { stdio: "pipe" });
    const port = Number(new URL(box.cluster.address).port);
    const tls = { ca: pem, cert: pem, key: pem };
    let requests = "";
    const proxy = createTlsServer({ ...tls, requestCert: true }, (socket) => {
      socket.on("data", (bytes) => (requests += String(bytes)));
      pipeline(socket, connect(port, "127.0.0.1"), socket, () => {});
    });
    const address = `https://${await listen(proxy)}`;
    const store = await box.open({ address, tls });
    expect(await store.apply("hcl", jobFile("web"))).toMatchObject({ operation: "created" });
    await expect.poll(() => requests).toContain("/v1/event/stream");
    // The pool is shared, but a connection of the first handle must not serve one with other
    // certificates.
    const untrusting = box.open({ address, tls: { cert: pem, key: pem } });
    await expect(untrusting).rejects.toThrow("self-signed certificate");
  });
});

test.each([200, 404])("a web page with status %i is not mistaken for Nomad", async (status) => {
  const host = await listen(createServer((_, page) => page.writeHead(status).end("<html>")));
  const error = await failureOf(open({ address: `http://${host}` }));
  expect(BackendError.is(error, "unavailable")).toBe(true);
  expect(error.reason).toContain("check the address");
});

test("a write counts as seen if a later list does not contain its job", () => {
  const known = new KnownJobs();
  known.reset(20);
  expect([19, 21].map((index) => known.hasPassed({ ID: "web" }, index))).toEqual([true, false]);
});

test("a pooled socket never belongs to the async context of a caller", async () => {
  const address = `http://${await listen(createServer((_, response) => response.end("{}")))}`;
  const client = new ApiClient({ address }, 60_000);
  onTestFinished(() => client.close());
  const caller = new AsyncLocalStorage<string>();
  const owners: (string | undefined)[] = [];
  const hook = createHook({
    init(_, type) {
      if (type === "TCPWRAP") owners.push(caller.getStore());
    },
  }).enable();
  onTestFinished(() => void hook.disable());
  // The first request creates the socket, and the second reuses it.
  for (const name of ["first", "second"]) await caller.run(name, () => client.send({ path: "a" }));
  expect(new Set(owners)).toEqual(new Set([undefined]));
});
