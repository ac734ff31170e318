/** A store on a real cluster with real failures. */

import { cpSync, renameSync, rmSync } from "node:fs";
import type { BackendError, Cursor, StoreBackend } from "@engenho/sdk";
import { etcd, type EtcdCluster, ManualClock, serverForTests } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import { attemptMs, clientTimeoutMs, feedTimeoutMs, openByClock, refusal } from "./by-clock.ts";
import {
  configMap,
  contentOf,
  failureOf,
  follow,
  gateway,
  open,
  startCluster,
  valueOf,
} from "./support.ts";

const server = await serverForTests(etcd);

/** The endpoints, with this one first. */
function beginningWith({ endpoints }: EtcdCluster, index: number): readonly string[] {
  return [...endpoints.slice(index), ...endpoints.slice(0, index)];
}

/** A call's error and its duration on the test clock. */
async function timedFailure(
  call: Promise<unknown>,
  clock: ManualClock,
): Promise<{ readonly error: BackendError; readonly ms: number }> {
  const began = clock.now();
  const error = await failureOf(call);
  return { error, ms: Math.round(clock.now() - began) };
}

describe.skipIf(server === undefined)("a store", () => {
  test.each(["kill", "pause"] as const)(
    "whose watched member fails (%s) emits every change once",
    async (fault) => {
      const cluster = await startCluster(server, { size: 3 });
      const leader = cluster.members.indexOf(await cluster.leader());
      const follower = (leader + 1) % 3;
      const writer = await open(cluster, { endpoints: beginningWith(cluster, leader) });
      const reader = await open(cluster, { endpoints: beginningWith(cluster, follower) });
      const { state } = follow(await reader.watch("ConfigMap", undefined, "json"));
      const values: string[] = [];
      for (let i = 0; i < 200; i++) {
        if (i === 70 && fault === "kill") await cluster.members[follower]?.kill();
        if (i === 70 && fault === "pause") cluster.members[follower]?.pause();
        values.push(String(i));
        await writer.apply("json", configMap(`name${i % 7}`, String(i)));
      }
      await expect.poll(() => state.values.length).toBe(values.length);
      expect(state.values).toEqual(values);
      expect(state.resets).toBe(0);
      const { watchedEndpoint } = reader.diagnostics();
      expect(cluster.endpoints).toContain(watchedEndpoint);
      expect(watchedEndpoint).not.toBe(cluster.endpoints[follower]);
    },
  );

  test("that missed compacted revisions resets its watches", async () => {
    const cluster = await startCluster(server, { size: 1 });
    const [member] = cluster.members;
    const writer = await open(cluster);
    const reader = await open(cluster);
    await writer.apply("json", configMap("one", "0"));
    const watch = await reader.watch("ConfigMap", undefined, "json");
    const { state } = follow(watch);
    await expect.poll(() => state.content.size).toBe(1);
    // Both lose their connections. The reader misses what is written and compacted before it
    // reconnects.
    await member?.kill();
    await member?.start();
    await cluster.healthy();
    const endpoint = cluster.endpoints[0] ?? "";
    const { header } = (await gateway(endpoint, "kv/put", { key: btoa("x"), value: "" })) as {
      readonly header: { readonly revision: string };
    };
    await gateway(endpoint, "kv/compaction", { revision: header.revision });
    await writer.apply("json", configMap("two", "1"));
    expect(await contentOf(reader)).toEqual({ one: "0", two: "1" });
    await expect.poll(() => Object.fromEntries(state.content)).toEqual({ one: "0", two: "1" });
  });

  /** A store on three members, with a test clock that follows real time. */
  async function openOnThree() {
    const cluster = await startCluster(server, { size: 3 });
    const clock = new ManualClock();
    onTestFinished(clock.run());
    const { endpoints } = cluster;
    const client = new EtcdClient({ endpoints, timeoutMs: clientTimeoutMs, clock });
    const store = await openByClock(clock, client);
    await store.apply("json", configMap("one", "1"));
    return { cluster, clock, store };
  }

  test("without a quorum is unavailable within the timeout, and recovers with one", async () => {
    const { cluster, clock, store } = await openOnThree();
    const [, second, third] = cluster.members;
    await Promise.all([second?.kill(), third?.kill()]);
    const calls = [store.apply("json", configMap("one", "2")), valueOf(store, "one")];
    const failures = Promise.all(calls.map((call) => timedFailure(call, clock)));
    await clock.move(2 * clientTimeoutMs);
    for (const { error, ms } of await failures) {
      expect(["unavailable", "timeout"]).toContain(error.code);
      expect(error.retryable).toBe(true);
      expect(ms).toBeLessThanOrEqual(clientTimeoutMs);
    }
    await Promise.all([second?.start(), third?.start()]);
    await cluster.healthy();
    await expect.poll(() => valueOf(store, "one").catch(() => "")).not.toBe("");
    await store.apply("json", configMap("one", "3"));
    expect(await valueOf(store, "one")).toBe("3");
  });

  test("whose members are silent fails every concurrent call within its own timeout", async () => {
    const { cluster, clock, store } = await openOnThree();
    for (const member of cluster.members) member.pause();
    const over = clock.now() + 4 * clientTimeoutMs;
    const longest = async (call: (i: number) => Promise<unknown>): Promise<number> => {
      let longestMs = 0;
      for (let i = 1; clock.now() < over; i++)
        longestMs = Math.max(longestMs, (await timedFailure(call(i), clock)).ms);
      return longestMs;
    };
    const writing = (name: string) => (i: number) => store.apply("json", configMap(name, `${i}`));
    const read = (): Promise<unknown> => valueOf(store, "one");
    const times = Promise.all([writing("one"), writing("two"), read, read].map(longest));
    await clock.move(6 * clientTimeoutMs);
    expect(Math.max(...(await times))).toBeLessThanOrEqual(clientTimeoutMs);
  });

  test("that was restored to an earlier state reloads and serves no stale data", async () => {
    const cluster = await startCluster(server, { size: 1 });
    const [member] = cluster.members;
    if (member === undefined) throw new Error("a cluster without members");
    const clock = new ManualClock();
    const { endpoints } = cluster;
    const store = await openByClock(clock, new EtcdClient({ endpoints, timeoutMs: 30_000 }));
    await store.apply("json", configMap("base", "1"));
    await member.kill("SIGTERM");
    cpSync(member.dataDirectory, `${member.dataDirectory}.copy`, { recursive: true });
    const stop = clock.run();
    await member.start();
    await cluster.healthy();
    for (let i = 0; i < 20; i++) await store.apply("json", configMap("lost", `${i}`));
    stop();
    await member.kill("SIGTERM");
    rmSync(member.dataDirectory, { recursive: true });
    renameSync(`${member.dataDirectory}.copy`, member.dataDirectory);
    await member.start();
    await cluster.healthy();
    // It writes during the pause before its next attempt to watch.
    const same = (): Promise<unknown> => store.apply("json", configMap("lost", "19"));
    expect((await failureOf(same())).message).toContain("older state");
    onTestFinished(clock.run());
    await expect.poll(() => same().catch(() => undefined)).toBeDefined();
    expect(await contentOf(store)).toEqual({ base: "1", lost: "19" });
    const fresh = await open(cluster);
    expect(await contentOf(fresh)).toEqual({ base: "1", lost: "19" });
  });

  test("without a quorum ends its watches, and new ones resume from their last cursors", async () => {
    const { cluster, clock, store } = await openOnThree();
    const received: string[] = [];
    let last: Cursor | undefined;
    const read = async (): Promise<void> => {
      const since = last === undefined ? {} : { since: last };
      for await (const event of await store.watch("ConfigMap", undefined, "json", since)) {
        last = event.type === "reset" ? undefined : event.cursor;
        received.push(event.type);
      }
    };
    let hasEnded = false;
    const end = failureOf(read()).finally(() => (hasEnded = true));
    await expect.poll(() => received).toEqual(["added", "bookmark"]);
    await store.apply("json", configMap("two", "1"));
    await expect.poll(() => received).toEqual(["added", "bookmark", "added"]);
    const [, second, third] = cluster.members;
    await Promise.all([second?.kill(), third?.kill()]);
    await expect.poll(() => store.diagnostics()["feed"]).toMatchObject({ following: false });
    await clock.move(feedTimeoutMs / 2);
    expect(hasEnded).toBe(false);
    await clock.move(feedTimeoutMs / 2);
    expect(await end).toMatchObject({ code: "unavailable", retryable: true });
    expect(await failureOf(read())).toMatchObject({ code: "unavailable", retryable: true });
    await Promise.all([second?.start(), third?.start()]);
    await cluster.healthy();
    const reading = async (): Promise<void> => {
      for (;;) {
        const failure = await failureOf(read());
        if (!failure.retryable) throw failure;
        await new Promise<void>((resolve) => void clock.setTimeout(resolve, 100));
      }
    };
    void reading().catch(() => {}); // it ends when the store closes
    const again = (): Promise<unknown> => store.apply("json", configMap("three", "1"));
    await expect.poll(() => again().catch(() => undefined)).toBeDefined();
    await expect.poll(() => received.slice(3)).toContain("added");
    expect(received.slice(3).filter((type) => type !== "bookmark")).toEqual(["added"]);
  });

  test("loses no acknowledged write when the leader is killed or stalls", async () => {
    const cluster = await startCluster(server, { size: 3 });
    const store = await open(cluster);
    const acknowledged = new Map<string, number>();
    const attempted = new Map<string, number>();
    const codes = new Set<string>();
    let isOver = false;
    const writer = async (name: string): Promise<void> => {
      for (let i = 1; !isOver; i++) {
        attempted.set(name, i);
        try {
          await store.apply("json", configMap(name, String(i)));
          acknowledged.set(name, i);
        } catch (error) {
          codes.add((await failureOf(Promise.reject(error))).code);
        }
      }
    };
    const names = Array.from({ length: 16 }, (_, i) => `name${i}`);
    const writers = names.map(writer);
    /** Waits until every writer has made more progress. */
    const written = async (): Promise<void> => {
      const before = new Map(acknowledged);
      const isFurther = (name: string): boolean =>
        (acknowledged.get(name) ?? 0) > (before.get(name) ?? 0);
      await expect.poll(() => names.every(isFurther)).toBe(true);
    };
    await written();
    const first = await cluster.leader();
    await first.kill();
    await written();
    await first.start();
    await cluster.healthy();
    const second = await cluster.leader();
    second.pause();
    await written();
    second.resume();
    await cluster.healthy();
    await written();
    isOver = true;
    await Promise.all(writers);
    const [seen, fresh] = [await contentOf(store), await contentOf(await open(cluster))];
    expect(seen).toEqual(fresh);
    expect(acknowledged.size).toBe(16);
    expect(["unavailable", "timeout"]).toEqual(expect.arrayContaining([...codes]));
    for (const [name, least] of acknowledged) {
      expect(Number(fresh[name])).toBeGreaterThanOrEqual(least);
      expect(Number(fresh[name])).toBeLessThanOrEqual(attempted.get(name) ?? 0);
    }
  });

  test("on a full disk is no_space, with nothing changed, and can be read", async () => {
    const flags = ["--quota-backend-bytes", String(4 * 1024 * 1024)];
    const cluster = await startCluster(server, { size: 1, flags });
    const store = await open(cluster);
    await store.apply("json", configMap("kept", "1"));
    const fill = async (): Promise<never> => {
      for (let i = 0; ; i++) await store.apply("json", configMap("large", `${i}`.repeat(100_000)));
    };
    expect(await failureOf(fill())).toMatchObject({ code: "no_space", outcome: "none" });
    expect(await failureOf(store.apply("json", configMap("kept", "2")))).toMatchObject({
      code: "no_space",
    });
    expect(await valueOf(store, "kept")).toBe("1");
  });

  test("on a full disk still deletes, even concurrently with applies", async () => {
    const flags = ["--quota-backend-bytes", String(4 * 1024 * 1024)];
    const cluster = await startCluster(server, { size: 1, flags });
    const store = await open(cluster);
    const names = Array.from({ length: 16 }, (_, i) => `name${i}`);
    for (const name of names) await store.apply("json", configMap(name, "1"));
    const fill = async (): Promise<never> => {
      for (let i = 0; ; i++) await store.apply("json", configMap("large", `${i}`.repeat(100_000)));
    };
    expect(await failureOf(fill())).toMatchObject({ code: "no_space" });
    const applies = names.map((name) => failureOf(store.apply("json", configMap(`new-${name}`))));
    const deletes = names.map((name) => store.delete({ kind: "ConfigMap", name }));
    await Promise.all(deletes);
    const codes = (await Promise.all(applies)).map(({ code }) => code);
    expect(new Set(codes)).toEqual(new Set(["no_space"]));
    expect(Object.keys(await contentOf(store))).toEqual(["large"]);
  });

  test("whose disk fills under many writes never reports outcome none for an applied write", async () => {
    const flags = ["--quota-backend-bytes", String(4 * 1024 * 1024)];
    const cluster = await startCluster(server, { size: 1, flags });
    const handles = await Promise.all(Array.from({ length: 4 }, () => open(cluster)));
    const outcomes = new Map<string, string>();
    const writer = async (store: StoreBackend, id: string): Promise<void> => {
      for (let i = 0; ; i++) {
        const name = `${id}-${i}`;
        const error = await store.apply("json", configMap(name, "x".repeat(10_000))).then(
          () => undefined,
          (reason: BackendError) => reason,
        );
        outcomes.set(name, error?.outcome ?? "acknowledged");
        if (error?.code === "no_space") return;
        if (error !== undefined) throw error;
      }
    };
    const writers = handles.flatMap((store, handle) =>
      Array.from({ length: 64 }, (_, id) => writer(store, `w${handle}-${id}`)),
    );
    await Promise.all(writers);
    const content = await contentOf(await open(cluster));
    const there = [...outcomes].filter(([name]) => name in content);
    const gone = [...outcomes].filter(([name]) => !(name in content));
    expect(new Set(there.map(([, outcome]) => outcome))).not.toContain("none");
    expect(new Set(gone.map(([, outcome]) => outcome))).not.toContain("acknowledged");
  });

  test("with rejected credentials is permission_denied, without revealing the password", async () => {
    const cluster = await startCluster(server, { size: 1 });
    const endpoint = cluster.endpoints[0] ?? "";
    await gateway(endpoint, "auth/user/add", { name: "root", password: "secret-word" });
    await gateway(endpoint, "auth/user/grant", { user: "root", role: "root" });
    await gateway(endpoint, "auth/role/add", { name: "none" });
    await gateway(endpoint, "auth/user/add", { name: "nobody", password: "other-word" });
    await gateway(endpoint, "auth/user/grant", { user: "nobody", role: "none" });
    await gateway(endpoint, "auth/enable", {});
    for (const auth of [
      undefined,
      { username: "root", password: "wrong-word" },
      { username: "nobody", password: "other-word" },
    ]) {
      const failure = await failureOf(open(cluster, auth === undefined ? {} : { auth }));
      expect(failure).toMatchObject({ code: "permission_denied", verb: "open" });
      expect(failure.message).not.toMatch(/-word/);
    }
    const auth = { username: "root", password: "secret-word" };
    const store = await open(cluster, { auth });
    await store.apply("json", configMap("one", "1"));
    expect(await valueOf(store, "one")).toBe("1");
  });

  test("with no responding member is unavailable at open", async () => {
    const cluster = await startCluster(server, { size: 1 });
    await cluster.members[0]?.kill();
    const failure = await refusal(cluster);
    expect(failure).toMatchObject({ code: "unavailable", verb: "open", retryable: true });
  });

  test("with one refusing and one stalled member is unavailable, in either order", async () => {
    const cluster = await startCluster(server, { size: 2 });
    await cluster.members[0]?.kill();
    cluster.members[1]?.pause();
    for (const first of [0, 1]) {
      const endpoints = beginningWith(cluster, first);
      const failure = await refusal({ endpoints }, { timeoutMs: attemptMs, failures: 1 - first });
      expect(failure).toMatchObject({ code: "unavailable", verb: "open", retryable: true });
    }
  });
});
