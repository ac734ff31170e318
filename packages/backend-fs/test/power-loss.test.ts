/** Power loss on real filesystems: acknowledged writes survive, and no file is torn. */

import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { createFsBackend, type FsBackendOptions } from "../src/index.ts";
import { cutPower, mountFilesystem, restorePower } from "./mounted-filesystem.ts";
import { givenSeed, numbers } from "./random.ts";
import { failureOf, podManifest, podRef } from "./support.ts";

const rounds = process.env["SOAK"] === "true" ? 10 : 3;
const slow = { timeout: 600_000 };
/** Chooses when power is lost, as far as a real disk is deterministic. */
const seed = givenSeed();
const pick = numbers(seed);

/** The value of one name: a text, or nothing. */
type Held = string | undefined;

/** A workload that writes until the disk fails, and records what was acknowledged. */
interface Load {
  /** Resolves when the store has failed. */
  run(backend: StoreBackend): Promise<void>;
  /** How many writes were acknowledged. */
  readonly acknowledged: number;
  /** The maximum number of writes to wait for before cutting power. */
  readonly patience: number;
  /**
   * Called just before power is cut. Later acknowledgements do not count: the kernel drops its log
   * at once, so a later fsync may find nothing to write and succeed. In a real power loss no caller
   * would see that result.
   */
  powerGoes(): void;
  /** Lists the differences between the store and the acknowledged writes. */
  faults(backend: StoreBackend): Promise<readonly string[]>;
}

/** Clients that apply and delete their own names, some in new directories. */
class ClientLoad implements Load {
  acknowledged = 0;
  readonly patience = 100;
  /** By name: the last acknowledged value, and the values that may have been written since. */
  readonly #settled = new Map<string, Held>();
  readonly #possible = new Map<string, Held[]>();
  #count = 0;
  #isGoing = false;

  powerGoes(): void {
    this.#isGoing = true;
  }

  async run(backend: StoreBackend): Promise<void> {
    this.#isGoing = false;
    await Promise.all(Array.from({ length: 16 }, (_, client) => this.#client(backend, client)));
  }

  async #client(backend: StoreBackend, client: number): Promise<void> {
    for (;;) {
      const count = this.#count++;
      const name = `c${client}-${count % 3}`;
      const held =
        this.#settled.get(name) !== undefined && count % 5 === 0 ? undefined : `${count}`;
      this.#possible.set(name, [held]);
      try {
        if (held === undefined) await backend.delete(podRef(name));
        else await backend.apply("yaml", podManifest(name, held.padEnd(200)));
      } catch (error) {
        if (BackendError.is(error, "unavailable")) return;
        throw error;
      }
      if (this.#isGoing) return;
      this.#settled.set(name, held);
      this.#possible.delete(name);
      this.acknowledged++;
    }
  }

  async faults(backend: StoreBackend): Promise<readonly string[]> {
    const { items } = await backend.list("Pod", undefined, "yaml");
    const texts = new Map(items.map(({ ref, body }) => [ref.name, textOf(body)]));
    const faults: string[] = [];
    for (const name of new Set([
      ...this.#settled.keys(),
      ...this.#possible.keys(),
      ...texts.keys(),
    ])) {
      const allowed = [this.#settled.get(name), ...(this.#possible.get(name) ?? [])];
      const manifests = allowed.map((held) => held && textOf(podManifest(name, held.padEnd(200))));
      const found = texts.get(name);
      if (!manifests.includes(found))
        faults.push(`${name}: ${found}, not ${manifests.join(" or ")}`);
      this.#settled.set(name, allowed[manifests.indexOf(found)]);
    }
    this.#possible.clear();
    return faults;
  }
}

/** Restores two snapshots alternately. */
class RestoreLoad implements Load {
  acknowledged = 0;
  readonly patience = 3;
  readonly #snapshots: readonly Uint8Array[];
  #settled = "gA==";
  #possible = "gA==";
  #isGoing = false;

  constructor(snapshots: readonly Uint8Array[]) {
    this.#snapshots = snapshots;
  }

  powerGoes(): void {
    this.#isGoing = true;
  }

  async run(backend: StoreBackend): Promise<void> {
    this.#isGoing = false;
    for (let count = 0; ; count++) {
      const snapshot = this.#snapshots[count % this.#snapshots.length] ?? new Uint8Array();
      this.#possible = Buffer.from(snapshot).toString("base64");
      try {
        await backend.restore(snapshot);
      } catch (error) {
        if (BackendError.is(error, "unavailable")) return;
        throw error;
      }
      if (this.#isGoing) return;
      this.#settled = this.#possible;
      this.acknowledged++;
    }
  }

  async faults(backend: StoreBackend): Promise<readonly string[]> {
    const found = Buffer.from(await backend.snapshot()).toString("base64");
    const isOldOrNew = [this.#settled, this.#possible].includes(found);
    this.#settled = found;
    return isOldOrNew ? [] : ["neither the old state nor the new one"];
  }
}

function textOf(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

/**
 * Opens a store, and cuts power soon after its replay has begun. The steps before that take longer
 * than the replay, so a cut at a random time would seldom reach it.
 */
async function loseWhileOpening(mount: string, options: FsBackendOptions): Promise<void> {
  const replay = Promise.withResolvers<void>();
  const opening = createFsBackend({ ...options, onProgress: () => replay.resolve() });
  const ended = opening.then(
    (backend) => backend,
    (error: unknown) => BackendError.from(error).message,
  );
  await Promise.race([replay.promise, ended]);
  await delay(pick(10));
  await cutPower(mount);
  const opened = await ended;
  if (typeof opened === "string") expect(opened).toMatch(/^\[unavailable\]/);
  else await opened.close();
  await restorePower(mount);
}

/**
 * Runs a workload, cuts power after some writes, and returns the problems found afterwards.
 *
 * @param openings How many more times power is cut while the store is being reopened.
 */
async function loseOnce(
  mount: string,
  load: Load,
  options: Partial<FsBackendOptions>,
  openings = 0,
): Promise<readonly string[]> {
  const root = join(mount, "store");
  const backend = await createFsBackend({ root, ...options });
  const until = load.acknowledged + pick(load.patience);
  const running = load.run(backend);
  while (load.acknowledged < until) await delay(1);
  await delay(pick(10));
  load.powerGoes();
  await cutPower(mount);
  await running;
  await backend.close();
  await restorePower(mount);
  for (let opening = 0; opening < openings; opening++)
    await loseWhileOpening(mount, { root, ...options });
  const again = await createFsBackend({ root, ...options });
  const { damaged } = again.diagnostics().counts;
  const faults = await load.faults(again);
  await again.close();
  return damaged === 0 ? faults : [`${damaged} damaged`, ...faults];
}

/** Two snapshots that share some resources and not others. */
async function twoSnapshots(mount: string): Promise<readonly Uint8Array[]> {
  const snapshots: Uint8Array[] = [];
  const options = { root: join(mount, "source"), durability: "process" } as const;
  await using source = await createFsBackend(options);
  for (const step of [0, 1]) {
    for (let i = 0; i < 60; i++)
      await source.apply("yaml", podManifest(`pod-${i + 30 * step}`, `${step}`));
    snapshots.push(await source.snapshot());
    for (let i = 0; i < 30; i++) await source.delete(podRef(`pod-${i}`)).catch(() => {});
  }
  return snapshots;
}

describe.each(["ext4", "xfs"] as const)("power loss on %s", slow, (kind) => {
  test.for<[string, Partial<FsBackendOptions>, number]>([
    ["keeps every acknowledged apply and delete", {}, 0],
    ["keeps every apply and delete that the journal acknowledged", { journal: true }, 0],
    [
      "keeps what the journal acknowledged when power goes again amid its replay",
      { journal: true },
      2,
    ],
  ])("%s", async ([, options, openings], { skip, annotate }) => {
    const mount = await mountFilesystem(kind, skip);
    const load = new ClientLoad();
    for (let round = 0; round < rounds; round++)
      expect(
        await loseOnce(mount, load, options, openings),
        `round ${round}, SEED=${seed}`,
      ).toEqual([]);
    expect(load.acknowledged).toBeGreaterThan(0);
    await annotate(`${rounds} rounds, ${load.acknowledged} acknowledged writes, none lost or torn`);
  });

  test("leaves the old state or the new one of a restore", async ({ skip, annotate }) => {
    const mount = await mountFilesystem(kind, skip);
    const load = new RestoreLoad(await twoSnapshots(mount));
    for (let round = 0; round < rounds; round++)
      expect(await loseOnce(mount, load, {}), `round ${round}, SEED=${seed}`).toEqual([]);
    await annotate(`${rounds} rounds, ${load.acknowledged} restores, each whole or not at all`);
  });

  test("loses unsynced writes, which shows that these tests can fail", async ({ skip }) => {
    const mount = await mountFilesystem(kind, skip);
    const root = join(mount, "store");
    const backend = await createFsBackend({ root, durability: "process" });
    let acknowledged = 0;
    // Any process on the machine may sync all disks, so the writes go on until power is lost.
    const write = async (): Promise<never> => {
      for (; ; acknowledged++) await backend.apply("yaml", podManifest(`pod-${acknowledged}`));
    };
    const writing = failureOf(write());
    await expect.poll(() => acknowledged).toBeGreaterThan(0);
    await cutPower(mount);
    expect((await writing).code).toBe("unavailable");
    await backend.close();
    await restorePower(mount);
    await using again = await createFsBackend({ root, durability: "process" });
    // A file whose name has reached the disk without its data is lost too. A list would reject.
    expect(again.resourceCount()).toBeLessThan(acknowledged);
  });
});
