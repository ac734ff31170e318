/** Seeded histories of stops, kills, restores, rollbacks and other programs' writes. */

import type { StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { Random } from "@engenho/testbed/faults";
import { expect, test } from "vitest";
import { compactMethod, deleteMethod } from "../src/protocol/messages.ts";
import { stateRef } from "../src/storage/check-store.ts";
import { CallError, type Client } from "./client.ts";
import { ModelWatcher, type Write } from "./model-watcher.ts";
import { configMap, memory, serveUntilKilled } from "./support.ts";

const seed = Number(process.env["SEED"] ?? 1);
const histories = process.env["SOAK"] === "true" ? 60 : 3;
const facesPerHistory = 50;
const folders = ["/registry/configmaps/", "/registry/secrets/"] as const;

type Step = () => Promise<unknown>;

class History {
  readonly watchers: readonly ModelWatcher[] = [...folders, "/registry/"].flatMap((folder) => [
    new ModelWatcher(folder, true),
    new ModelWatcher(folder, false),
  ]);
  readonly #store: StoreBackend;
  readonly #random: Random;
  readonly #backups: { readonly snapshot: Uint8Array; readonly writes: readonly Write[] }[] = [];
  #writes: Write[] = [];
  #time = 60_000;

  constructor(store: StoreBackend, random: Random) {
    this.#store = store;
    this.#random = random;
  }

  async runOneFace(): Promise<void> {
    const random = this.#random;
    const clock = new ManualClock();
    const served = await serveUntilKilled(this.#store, { clock, now: () => this.#time });
    const { client } = served;
    // The others stay away for the whole life of this face.
    const present = this.watchers.filter(() => random.below(4) > 0);
    const catchUp = () => Promise.all(present.map((one) => one.catchUp(client, this.#writes)));
    for (let steps = random.below(5); steps > 0; steps--) {
      await random.pick<Step>([
        catchUp,
        () => this.#put(client, this.#anyKey()),
        () => this.#put(client, this.#anyKey()),
        () => this.#delete(client, this.#anyKey()),
        () => this.#createAndDelete(client),
        () => this.#backUp(),
        () => this.#disturb().then(() => clock.move(random.pick([0, 250]))),
        async () => {
          const revision = await this.#put(client, this.#anyKey());
          await client.call(compactMethod, { revision });
        },
      ])();
    }
    await catchUp();
    if (random.below(2) === 0) await this.#createAndDelete(client);

    if (random.below(4) === 0) await served.kill();
    else {
      const inFlight = this.#put(client, this.#anyKey()).catch(unlessRefused);
      if (random.below(2) === 0) await client.revision();
      await served.face.close();
      await inFlight;
      for (const watcher of present) if (random.below(4) > 0) await watcher.readToEnd();
    }
    for (const watcher of present) watcher.disconnect();
    if (random.below(2) === 0) await this.#backUp();
    if (random.below(3) === 0) await this.#disturb();
    this.#time += 60_000;
  }

  #anyKey(): string {
    return `${this.#random.pick(folders)}shop/${this.#random.below(2)}`;
  }

  async #put(client: Client, key: string): Promise<number> {
    const revision = await client.put(key, `${this.#random.below(2)}`);
    this.#writes.push({ key, revision });
    return revision;
  }

  async #delete(client: Client, key: string): Promise<void> {
    const { deleted, header } = await client.call(deleteMethod, { key });
    if (deleted > 0) this.#writes.push({ key, revision: header?.revision ?? 0 });
  }

  /** This changes no digest. */
  async #createAndDelete(client: Client): Promise<void> {
    const key = `${this.#anyKey()}-brief`;
    await this.#put(client, key);
    await this.#delete(client, key);
  }

  async #backUp(): Promise<void> {
    this.#backups.push({ snapshot: await this.#store.snapshot(), writes: [...this.#writes] });
  }

  async #disturb(): Promise<void> {
    const store = this.#store;
    await this.#random.pick<Step>([
      () => this.#restore(),
      () => this.#rollBackObjects(),
      () => store.apply("json", Buffer.from(configMap("0", `${this.#time}`))),
      async () => {
        const [first] = (await store.list("Secret", undefined, "native")).items;
        if (first !== undefined) await store.delete(first.ref);
      },
    ])();
  }

  async #restore(): Promise<void> {
    const backup = this.#backups.at(-1 - this.#random.below(3));
    if (backup === undefined) return;
    await this.#store.restore(backup.snapshot);
    this.#writes = this.#writes.filter((write) => backup.writes.includes(write));
  }

  /** As when the part of a mix that loses writes is not the one with the state record. */
  async #rollBackObjects(): Promise<void> {
    const { body } = await this.#store.get(stateRef, "native");
    await this.#restore();
    await this.#store.apply("native", body);
  }
}

function unlessRefused(error: unknown): void {
  if (!(error instanceof CallError)) throw error;
}

test.for(Array.from({ length: histories }, (_, index) => seed + index))(
  'every watcher gets each event in order, or "compacted", with the seed %i',
  async (ownSeed) => {
    const history = new History(await memory(), new Random(ownSeed));
    for (let count = 0; count < facesPerHistory; count++) await history.runOneFace();
    expect(history.watchers.some(({ counts }) => counts.continued > 0)).toBe(true);
    expect(history.watchers.some(({ counts }) => counts.compacted > 0)).toBe(true);
  },
);
