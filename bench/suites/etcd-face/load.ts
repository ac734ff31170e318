/** A client that writes and watches as kube-apiserver does. */

import {
  compactMethod,
  compareTargets,
  rangeMethod,
  txnMethod,
  watchMethod,
} from "../../../packages/etcd-face/src/protocol/messages.ts";
import { Client, framed } from "../../../packages/etcd-face/test/client.ts";
import { configMap, inParallel, type Server } from "./servers.ts";

const folder = "/registry/configmaps/";
const rangeEnd = "/registry/configmaps0";
const compactEvery = 20_000;

/** Each put is conditional on the revision that it last saw. */
export class Load implements Disposable {
  readonly #client: Client;
  readonly #revisions = new Map<string, number>();
  readonly #valueOf: (name: string) => string;
  #runs = 0;

  constructor({ url }: Server, valueOf: (name: string) => string = configMap) {
    this.#valueOf = valueOf;
    this.#client = new Client(url);
    const create = { key: folder, rangeEnd, prevKv: true };
    this.#client.open(watchMethod.path).resume().write(framed(watchMethod, { create }));
  }

  /** Creates new keys, and updates each once. */
  createAndUpdate(clients: number, operations: number): Promise<void> {
    const run = this.#runs++;
    return inParallel(clients, operations, (client, index) =>
      this.#put(`map-${run}-${client}-${index >> 1}`),
    );
  }

  /** Each client writes its own keys in turn. */
  update(clients: number, operations: number, keysEach = 20): Promise<void> {
    return inParallel(clients, operations, (client, index) =>
      this.#put(`map-${client}-${index % keysEach}`),
    );
  }

  /** Updates the same 1,000 keys. */
  async updateAndCompact(operations: number): Promise<void> {
    for (let left = operations; left > 0; left -= compactEvery) {
      await this.update(50, Math.min(left, compactEvery));
      await this.#client.call(compactMethod, { revision: await this.#client.revision() });
    }
  }

  /** Resolves to the number of keys. A limit of 0 asks for one page. */
  async list(limit: number): Promise<number> {
    let count = 0;
    for (let key = folder; ;) {
      const { kvs, more } = await this.#client.call(rangeMethod, { key, rangeEnd, limit });
      count += kvs.length;
      if (!more) return count;
      key = `${kvs.at(-1)?.key}\0`;
    }
  }

  async watchOtherKeys(count: number): Promise<void> {
    const watch = this.#client.watch();
    for (let index = 0; index < count; index++) {
      const namespace = `/registry/secrets/team-${index}`;
      watch.send({ create: { key: `${namespace}/`, rangeEnd: `${namespace}0` } });
    }
    for (let index = 0; index < count; index++) await watch.next();
  }

  [Symbol.dispose](): void {
    this.#client[Symbol.dispose]();
  }

  async #put(name: string): Promise<void> {
    const key = `${folder}default/${name}`;
    const { succeeded, header } = await this.#client.call(txnMethod, {
      compare: [{ key, target: compareTargets.mod, modRevision: this.#revisions.get(key) ?? 0 }],
      success: [{ put: { key, value: Buffer.from(this.#valueOf(name)) } }],
      failure: [{ range: { key } }],
    });
    if (!succeeded) throw new Error(`the transaction on ${key} has failed`);
    this.#revisions.set(key, header?.revision ?? 0);
  }
}
