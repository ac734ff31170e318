/**
 * Takes a mix through random writes, routes, lost disks and crashes. After each step it must show
 * exactly the acknowledged objects, or refuse and change nothing.
 */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  BackendError,
  decodeEnvelope,
  decodeSnapshot,
  encodeEnvelope,
  encodeSnapshot,
} from "@engenho/sdk";
import * as fc from "fast-check";
import { assert, expect, test } from "vitest";
import { openStore } from "../../src/index.ts";
import { engenho, temporaryDirectory } from "../support.ts";
import { backend, type Disk, disks } from "./disks.ts";

const addresses = ["disk:a", "disk:b", "disk:c", "disk:d"];
const address = fc.constantFrom(...addresses);
const object = fc
  .tuple(
    fc.constantFrom("Secret", "ConfigMap", "Pod"),
    fc.constantFrom("shop", "ci"),
    fc.constantFrom("x", "y"),
  )
  .map((fields) => fields.join("/"));
const crashAfter = fc.option(fc.nat(14), { freq: 3, nil: Infinity });
const route = fc
  .tuple(
    fc.constantFrom({ kinds: ["Secret"] }, { kinds: ["Pod"] }, { namespaces: ["ci"] }),
    address,
  )
  .map(([match, store]) => ({ ...match, store }));
const routes = fc.uniqueArray(route, {
  maxLength: 3,
  selector: (one) => JSON.stringify({ ...one, store: "" }),
});
const mostly = fc.nat(3).map((number) => number > 0);
const step = fc.oneof(
  fc.record({
    type: fc.constant("write" as const),
    object,
    value: fc.option(fc.nat(99), { freq: 2 }),
  }),
  fc.record({
    type: fc.constant("route" as const),
    routes,
    otherwise: address,
    moves: mostly,
    retires: mostly,
    crashAfter,
  }),
  fc.record({ type: fc.constant("unmount" as const), address, leavesEmptyStore: fc.boolean() }),
  fc.record({ type: fc.constant("mount" as const) }),
  fc.record({ type: fc.constant("start" as const), crashAfter }),
  fc.record({
    type: fc.constant("restore" as const),
    content: fc.dictionary(object, fc.nat(99), { noNullPrototype: true }),
    crashAfter,
  }),
);
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
type Content = Readonly<Record<string, number>>;

function entryOf(key: string, value: number) {
  const [kind = "", namespace = "", name = ""] = key.split("/");
  const ref = { kind, namespace, name };
  const payload = Buffer.from(
    JSON.stringify({ apiVersion: "v1", kind, metadata: { namespace, name }, value }),
  );
  return { ref, envelope: encodeEnvelope({ ref, format: "json", payload }) };
}

function contentOf(snapshot: Uint8Array): Content {
  const objects = decodeSnapshot(snapshot).filter(({ ref }) => ref.namespace !== undefined);
  return Object.fromEntries(
    objects.map(({ ref, envelope }) => [
      `${ref.kind}/${ref.namespace}/${ref.name}`,
      JSON.parse(Buffer.from(decodeEnvelope(envelope).payload).toString()).value,
    ]),
  );
}

function stateOfDisks(): string {
  return JSON.stringify(
    [...disks.mounted].map(([name, disk]) => [
      name,
      [...disk].map(([key, { revision }]) => [key, revision]),
    ]),
  );
}

const seen = { shown: 0, refused: 0, crashed: 0, advised: 0, forgotten: 0 };

class Run {
  readonly file: string;
  readonly unmounted = new Map<string, Disk>();
  /** There are two after a restore that was interrupted: it may have ended, or not have begun. */
  possible: Content[] = [];
  /** The stores that the file has named since the last write, unless the command has freed them. */
  used = new Set<string>();
  named: readonly string[] = [];
  retired: readonly string[] = [];
  /** The stores that a killed command was retiring, and those that another then took back. */
  readonly leaving = new Set<string>();
  readonly takenBack = new Set<string>();
  /** The parts at the last write, without those that may have left since. */
  anchors: readonly string[] = [];
  isRestoreInDoubt = false;

  constructor(file: string) {
    this.file = file;
  }

  async take(next: Step): Promise<void> {
    if (next.type === "write") await this.write(next.object, next.value);
    if (next.type === "route" && (await this.route(next)))
      await (await this.open(next.crashAfter))?.close();
    if (next.type === "start") await (await this.open(next.crashAfter))?.close();
    if (next.type === "unmount") this.unmount(next.address, next.leavesEmptyStore);
    if (next.type === "mount") this.mount();
    if (next.type === "restore") await this.restore(next.content, next.crashAfter);
    const before = stateOfDisks();
    await (await this.open(Infinity, true))?.close();
    assert.equal(stateOfDisks(), before);
  }

  /** A file that reaches none of the parts is rightly a new mix, so steps must leave it one. */
  reachesMix(named: readonly string[]): boolean {
    return this.anchors.some((one) => named.includes(one) && !this.unmounted.has(one));
  }

  async route(
    next: Omit<Extract<Step, { type: "route" }>, "type" | "crashAfter">,
  ): Promise<boolean> {
    const routed = [...next.routes.map(({ store }) => store), next.otherwise];
    const retired = next.retires ? [...this.used].filter((one) => !routed.includes(one)) : [];
    if (this.used.size > 0 && !this.reachesMix(routed)) return false;
    this.named = routed;
    this.retired = retired;
    this.anchors = this.anchors.filter((one) => routed.includes(one));
    for (const one of routed) this.used.add(one);
    const store = {
      routes: next.routes,
      otherwise: next.otherwise,
      misplaced: next.moves ? "move" : "refuse",
      ...(retired.length > 0 && { retired }),
    };
    await writeFile(
      this.file,
      JSON.stringify({ faces: [{ name: "m", protocol: "pure-raft", store }] }),
    );
    return true;
  }

  unmount(name: string, leavesEmptyStore: boolean): void {
    const disk = disks.mounted.get(name);
    if (disk === undefined || this.unmounted.has(name)) return;
    if (!this.reachesMix(this.named.filter((one) => one !== name))) return;
    this.unmounted.set(name, disk);
    if (leavesEmptyStore) disks.mounted.set(name, new Map());
    else disks.mounted.delete(name);
  }

  /** A disk hides whatever was written to its mount point meanwhile. */
  mount(): void {
    for (const [name, disk] of this.unmounted) {
      if (disks.mounted.get(name)?.size) this.isRestoreInDoubt = true;
      disks.mounted.set(name, disk);
    }
    this.anchors = this.anchors.filter((one) => !this.unmounted.has(one));
    this.unmounted.clear();
  }

  /** Returns the store after checking its content, or undefined if it refuses. */
  async open(writesLeft: number, readOnly = false) {
    const before = stateOfDisks();
    disks.writesLeft = writesLeft;
    const store = await openStore(this.file, { backends: [backend], readOnly }).catch(
      (error: unknown) => {
        if (!BackendError.is(error) || error.code === "internal") throw error;
        seen[disks.writesLeft < 0 ? "crashed" : "refused"]++;
        if (disks.writesLeft >= 0) assert.equal(stateOfDisks(), before, error.message);
        else this.killed();
      },
    );
    disks.writesLeft = Infinity;
    if (store === undefined) return undefined;
    const snapshot = await store.snapshot().catch(() => store.close());
    if (snapshot === undefined) {
      assert.isAbove(this.possible.length, 1, "only half a restore explains this refusal");
      return undefined;
    }
    const content = contentOf(snapshot);
    assert.deepInclude(this.possible, content);
    assert.equal(store.resourceCount(), Object.keys(content).length);
    seen.shown++;
    this.possible = [content];
    return store;
  }

  killed(): void {
    for (const one of this.named) if (this.leaving.has(one)) this.takenBack.add(one);
    for (const one of this.retired) this.leaving.add(one);
  }

  /** Two kills can make such a store look replaced. It is empty, so `forget` must lose nothing. */
  async forgetTakenBack() {
    for (const one of this.takenBack) {
      await engenho("forget", this.file, one, "--backend", backend);
      seen.forgotten++;
    }
    return this.open(Infinity);
  }

  /** A program records its routes only with its first write, or with a move. */
  recorded(): void {
    this.anchors = this.named;
    this.used = new Set(this.named);
  }

  /** Later files leave out each retired part that a reader says can be removed. */
  async followAdvice(): Promise<void> {
    const { stderr } = await engenho("get", "secrets", "--store", this.file, "--backend", backend);
    for (const one of this.used)
      if (stderr.includes(`${one} is empty, and can be removed`)) {
        this.used.delete(one);
        seen.advised++;
      }
  }

  async write(key: string, value: number | null): Promise<void> {
    await using store = await this.open(Infinity);
    if (store === undefined) return;
    const { [key]: old, ...others } = this.possible[0] ?? {};
    const { ref, envelope } = entryOf(key, value ?? 0);
    if (value !== null) await store.apply("native", envelope);
    else if (old !== undefined) await store.delete(ref);
    this.possible = [value === null ? others : { ...others, [key]: value }];
    if (value !== null || old !== undefined) this.recorded();
  }

  async restore(content: Content, writesLeft: number): Promise<void> {
    const snapshot = `${this.file}.snapshot`;
    await writeFile(
      snapshot,
      encodeSnapshot(Object.entries(content).map(([key, value]) => entryOf(key, value))),
    );
    const before = stateOfDisks();
    disks.writesLeft = writesLeft;
    const { status, stderr } = await engenho(
      "restore",
      this.file,
      snapshot,
      "--replace",
      "--backend",
      backend,
    );
    const hasCrashed = disks.writesLeft < 0;
    disks.writesLeft = Infinity;
    if (status === 0) this.possible = [content];
    else if (hasCrashed) this.possible.push(content);
    else assert.equal(stateOfDisks(), before, stderr);
    // A restore goes on without the parts that it cannot reach, which are then out of date.
    const isPartial =
      this.unmounted.size > 0 || [...this.used].some((one) => !this.named.includes(one));
    if (hasCrashed || isPartial) this.isRestoreInDoubt = true;
  }
}

/** The soak's cases are spread over several tests, because the time limit is for one that hangs. */
const { batches, numRuns } =
  process.env["SOAK"] === "true" ? { batches: 5, numRuns: 400 } : { batches: 1, numRuns: 80 };

test.for(Array.from({ length: batches }, (_, batch) => batch))(
  "a mix shows exactly what was acknowledged, or refuses and changes nothing (batch %i)",
  { timeout: 900_000 },
  async (batch) => {
    const file = join(await temporaryDirectory(), "mix.yaml");
    const first = {
      routes: [{ kinds: ["Secret"] as const, store: "disk:a" }],
      otherwise: "disk:b",
      moves: true,
      retires: true,
    };
    const property = fc.property(fc.array(step, { maxLength: 25, size: "max" }), async (steps) => {
      disks.mounted.clear();
      const run = new Run(file);
      await run.route(first);
      await run.restore(
        { "Secret/shop/x": 1, "Secret/ci/x": 2, "Pod/ci/x": 3, "ConfigMap/shop/x": 4 },
        Infinity,
      );
      run.recorded();
      await run.take({ type: "start", crashAfter: Infinity });
      for (const next of steps) await run.take(next);

      // Refusing for ever would also be safe. With its disks back, the mix must open again.
      run.mount();
      if (run.isRestoreInDoubt) return;
      await run.followAdvice();
      await run.route({ ...first, otherwise: run.anchors[0] ?? "" });
      await using store = (await run.open(Infinity)) ?? (await run.forgetTakenBack());
      expect(store).toBeDefined();
    });
    // A part is retired, with a crash at each write.
    const retiring = { routes: [], otherwise: "disk:a", moves: false, retires: true };
    const examples = Array.from({ length: 15 }, (_, writes): [Step[]] => [
      [{ type: "route", ...retiring, crashAfter: writes }],
    ]);
    // An empty part needs no move, so opening the mix does not record its retirement.
    examples.push([
      [
        { type: "restore", content: {}, crashAfter: Infinity },
        { type: "route", ...retiring, crashAfter: Infinity },
      ],
    ]);
    // The first kill comes when only the retired part knows that it has left.
    const swapped = [{ kinds: ["Secret"] as const, store: "disk:b" }];
    examples.push([
      [
        { type: "route", ...first, otherwise: "disk:d", crashAfter: 13 },
        { type: "route", ...first, routes: swapped, otherwise: "disk:a", crashAfter: 1 },
      ],
    ]);
    const seed = Number(process.env["SEED"]) + batch;
    await fc.assert(property, { examples, seed, numRuns: examples.length + numRuns });
    expect(Math.min(seen.shown, seen.refused, seen.crashed)).toBeGreaterThan(10);
    expect(Math.min(seen.advised, seen.forgotten)).toBeGreaterThan(0);
  },
);
