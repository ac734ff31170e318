/** Clients and watchers that keep going through failovers, and record what they see. */

import { setTimeout as sleep } from "node:timers/promises";
import { type Operation, Random } from "@engenho/testbed/faults";
import {
  compareTargets,
  eventTypes,
  type Header,
  rangeMethod,
  txnMethod,
} from "../src/protocol/messages.ts";
import { CallError, Client } from "./client.ts";

const folder = "/registry/configmaps/default/";
const allKeys = { key: folder, rangeEnd: "/registry/configmaps/default0" };
const keyCount = 6;
const clientsPerUrl = 3;

/** A list, and the events that a watcher received after it, over any number of connections. */
interface View {
  readonly listedAt: number;
  /** The revision of each key. */
  readonly keys: Map<string, number>;
  readonly events: Set<number>;
  reached: number;
}

export class Load {
  readonly history: Operation[] = [];
  /** The revisions of the acknowledged writes. */
  readonly written: number[] = [];
  readonly #violations: string[] = [];
  readonly #views: View[] = [];
  readonly #viewByUrl = new Map<string, View>();
  readonly #clients = new Set<Client>();
  readonly #tasks: Promise<void>[] = [];
  #time = 0;
  #highestRevision = 0;
  #isRunning = true;

  /** Each client and watcher keeps to one URL, as a kube-apiserver does to its local face. */
  constructor(urls: readonly string[], seed: number) {
    for (const url of urls) {
      this.#tasks.push(this.#reconnecting(url, (client) => this.#watch(client, url)));
      for (let count = 0; count < clientsPerUrl; count++) {
        const id = this.#tasks.length;
        const random = new Random(seed + id);
        this.#tasks.push(this.#reconnecting(url, (client) => this.#update(client, id, random)));
      }
    }
  }

  /** The revision of the last event that the watcher of this URL received. */
  watched(url: string): number {
    const view = this.#viewByUrl.get(url);
    return view === undefined || view.events.size === 0 ? 0 : view.reached;
  }

  /**
   * Starts a read on every connection. The clients of a frozen face are stuck in calls from before
   * the failover, for which an old answer would be legal.
   */
  readEverywhere(): void {
    for (const client of this.#clients)
      this.#inOrder(client.call(rangeMethod, allKeys)).catch(() => {});
  }

  /** Resolves to what was wrong with revisions and watches. */
  async stop(): Promise<readonly string[]> {
    this.#isRunning = false;
    for (const client of this.#clients) client[Symbol.dispose]();
    await Promise.all(this.#tasks);
    const missed = this.#views.flatMap(({ listedAt, reached, events }) =>
      this.written.filter((at) => at > listedAt && at <= reached && !events.has(at)),
    );
    return [...this.#violations, ...missed.map((at) => `a watch missed the write at ${at}`)];
  }

  async #reconnecting(url: string, step: (client: Client) => Promise<void>): Promise<void> {
    while (this.#isRunning) {
      using client = new Client(url);
      this.#clients.add(client);
      try {
        while (this.#isRunning) await step(client);
      } catch (error) {
        const { code = "" } = error as NodeJS.ErrnoException;
        if (!(error instanceof CallError) && !code.startsWith("ERR_HTTP2")) throw error;
        await sleep(100);
      }
      this.#clients.delete(client);
    }
  }

  /** Reads a key, and changes it on the condition that it is unchanged, as kube-apiserver does. */
  async #update(client: Client, id: number, random: Random): Promise<void> {
    const key = `${folder}${random.below(keyCount)}`;
    let modRevision = 0;
    await this.#record({ client: id, resource: key, input: { verb: "get" } }, async () => {
      const [found] = (await this.#inOrder(client.call(rangeMethod, { key }))).kvs;
      if (found === undefined) return { type: "not_found" };
      modRevision = found.modRevision;
      return {
        type: "found",
        body: Buffer.from(found.value).toString(),
        revision: `${modRevision}`,
      };
    });
    await sleep(random.below(40));
    const deletes = modRevision !== 0 && random.below(4) === 0;
    const body = `${id} ${this.#time}`;
    const ifRevision = modRevision === 0 ? "absent" : `${modRevision}`;
    const input: Operation["input"] = deletes
      ? { verb: "delete", ifRevision }
      : { verb: "apply", body, ifRevision };
    await this.#record({ client: id, resource: key, input }, async () => {
      const { succeeded, header, responses } = await this.#inOrder(
        client.call(txnMethod, {
          compare: [{ key, target: compareTargets.mod, modRevision }],
          success: [deletes ? { delete: { key } } : { put: { key, value: Buffer.from(body) } }],
          failure: [{ range: { key } }],
        }),
      );
      if (!succeeded)
        return { type: deletes && responses[0]?.range?.count === 0 ? "not_found" : "conflict" };
      this.written.push(header?.revision ?? 0);
      if (deletes) return { type: "deleted" };
      return { type: modRevision === 0 ? "created" : "replaced", revision: `${header?.revision}` };
    });
  }

  async #record(
    operation: Pick<Operation, "client" | "resource" | "input">,
    run: () => Promise<Operation["result"]>,
  ): Promise<void> {
    const call = ++this.#time;
    try {
      const result = await run();
      this.history.push({ ...operation, call, result, return: ++this.#time });
    } catch (error) {
      this.history.push({ ...operation, call, result: { type: "unknown" }, return: Infinity });
      throw error;
    }
  }

  /** Checks that a call that has just begun gets no lower revision than any finished one. */
  async #inOrder<T extends { readonly header: Header | undefined }>(call: Promise<T>): Promise<T> {
    const floor = this.#highestRevision;
    const response = await call;
    const revision = response.header?.revision ?? 0;
    if (revision < floor) this.#violations.push(`the revision fell from ${floor} to ${revision}`);
    this.#highestRevision = Math.max(this.#highestRevision, revision);
    return response;
  }

  /** Resumes where it stopped, and lists again only when it is told to. */
  async #watch(client: Client, url: string): Promise<void> {
    const view = this.#viewByUrl.get(url) ?? (await this.#list(client));
    this.#viewByUrl.set(url, view);
    const watch = client.watch();
    watch.send({ create: { ...allKeys, startRevision: view.reached + 1, prevKv: true } });
    for (let response = await watch.next(); !response.canceled; response = await watch.next()) {
      for (const { type, kv, prevKv } of response.events) {
        const { key = "", modRevision = 0 } = kv ?? {};
        if (modRevision <= view.reached || prevKv?.modRevision !== view.keys.get(key))
          this.#violations.push(`the event at ${modRevision} does not follow the earlier ones`);
        if (type === eventTypes.delete) view.keys.delete(key);
        else view.keys.set(key, modRevision);
        view.events.add(modRevision);
        view.reached = modRevision;
      }
    }
    this.#viewByUrl.delete(url);
  }

  async #list(client: Client): Promise<View> {
    const { header, kvs } = await this.#inOrder(client.call(rangeMethod, allKeys));
    const listedAt = header?.revision ?? 0;
    const keys = new Map(kvs.map(({ key, modRevision }) => [key, modRevision]));
    const view: View = { listedAt, keys, events: new Set(), reached: listedAt };
    this.#views.push(view);
    return view;
  }
}
