/**
 * Takes a mix through moves and restores that are paused, killed and taken over, while programs
 * write by old routes and operators use copies and old files. An open mix must show every
 * acknowledged write, and the command in a refusal must succeed and lose only what it names.
 */

import * as fc from "fast-check";
import { assert, expect, test } from "vitest";
import { type File, World } from "./model-world.ts";
import { run, workspace } from "./processes.ts";
import { copyOf, onHost, type Volume, volumes } from "./volumes.ts";

const pools = [
  ["vol:a", "vol:b", "vol:c"],
  ["vol:a", "vol:b", "vol:c", "vol:d"],
  ["vol:a", "vol:plainb", "vol:plainc"],
  ["vol:a", "vol:dirb", "vol:c"],
  ["vol:dira", "vol:dirb", "vol:dirc"],
];

const number = (max: number) => fc.noBias(fc.nat(max));
const ending = fc.constantFrom("kill" as const, "resume" as const);
const episode = fc.record({
  type: fc.noBias(fc.constantFrom(move, move, move, restore, useCopy, losePart, useOldFile)),
  homes: fc.array(number(11), { minLength: 3, maxLength: 3 }),
  choice: number(59),
  pauseAt: number(30),
  ending,
  second: fc.option(fc.record({ goesBack: fc.boolean(), pauseAt: number(70), ending }), {
    freq: 3,
  }),
});

interface Process {
  readonly pauseAt: number;
  readonly ending: "kill" | "resume";
}

interface Episode extends Process {
  readonly homes: readonly string[];
  readonly choice: number;
  readonly second: (Process & { readonly goesBack: boolean }) | null;
  /** Copies of parts that are older than the last change, by address. */
  readonly backups: Map<string, Volume>;
}

async function move(world: World, { homes, choice, second, backups, ...first }: Episode) {
  const before = world.current;
  const copies = before.homes.map((address) => [address, copyOf(volumes.get(address))] as const);
  const next = world.file(homes, before.homes);
  const last = second?.goesBack ? world.file(before.homes, homes) : next;
  world.files.push(next);
  const mover = await world.start(["serve", next.path], first.pauseAt);
  await world.traffic(choice);
  await world.check();
  const rival = second && (await world.start(["serve", last.path], second.pauseAt));
  if (second && choice % 2 === 0) await world.use(last, choice);
  await mover.end(first.ending);
  await world.check();
  if (second) await rival?.end(second.ending);
  await world.traffic(choice + 1);
  // Of two files that race, either can be the later one. Nothing else needs an operator.
  await world.settle(last, last === next ? undefined : /has replaced these routes/);
  if (last.homes.join() !== before.homes.join())
    for (const [address, copy] of copies) backups.set(address, copy);
}

async function restore(world: World, { choice, second, ...first }: Episode) {
  const restorer = await world.restore(world.current, first.pauseAt);
  await world.traffic(choice);
  await world.check();
  const rival = second && (await world.restore(world.current, second.pauseAt));
  await world.traffic(choice + 1);
  const late = await restorer.end(first.ending);
  await world.check();
  if (second) await rival?.end(second.ending);
  if (late.output.includes("taken over")) world.count("replaced restores");
  await world.settle(world.current, /restore has not finished|old copy/, choice % 2 === 0);
}

async function useCopy(world: World, { choice, second, ...first }: Episode) {
  const before = world.current;
  const original = partOf(before, choice);
  if (original === undefined) return;
  const copy = `${original}${world.trace.length}`;
  const file = await world.editLastWriter(
    before.homes.map((one) => (one === original ? copy : one)),
  );
  volumes.set(copy, copyOf(volumes.get(original)));
  if (second?.goesBack) await world.use(before, choice);
  const opener = await world.start(["serve", file.path], first.pauseAt % 16);
  if (second) await world.traffic(choice);
  await opener.end(first.ending);
  if (second) await world.traffic(choice + 1);
  await world.check();
  // An equal copy needs no command.
  await world.settle(file, second ? /is a copy of the part/ : undefined);
  await world.traffic(choice);
  await world.check();
  await discard(world, original);
}

/** A second host has copies of all parts, and its directories have the same addresses. */
async function drill(world: World, { choice, second }: Episode) {
  // Copies would include the leftover of a refused write, and be refused like their originals.
  await world.settle(world.current);
  const { homes } = world.current;
  const addresses = homes.map((one) => (one.includes("dir") ? one : `${one}drill`));
  const copies = addresses.map((one) => onHost(one, "second"));
  for (const [at, copy] of copies.entries())
    volumes.set(copy, copyOf(volumes.get(homes[at] ?? "")));
  if (second) await world.use(world.current, choice);

  const writes = () => homes.map((one) => volumes.get(one)?.log.length);
  const before = writes();
  const { path } = world.file(addresses);
  const isRestore = second !== null || choice % 2 === 0;
  const args = isRestore ? ["restore", path, world.emptySnapshot(), "--replace"] : ["serve", path];
  const { status, output } = await run(args, { HOST: "second" });
  assert.equal(status, 0, output);
  assert.deepEqual(writes(), before, "the drill has written to an original");
  for (const copy of copies) volumes.delete(copy);
  if (homes.some((one) => one.includes("dir")) && homes.some((one) => !one.includes("dir")))
    world.count("drills with a directory and a shared part");
  await world.traffic(choice);
  await world.settle(world.current);
}

async function losePart(world: World, { choice, backups }: Episode) {
  const address = partOf(world.current, choice);
  if (address === undefined) return;
  await discard(world, address);
  if (choice % 5 > 0) volumes.set(address, copyOf(backups.get(address)));
  await world.check();
  assert.equal((await world.run("serve", world.current.path)).status, 1);
  await world.settle(world.current, /is missing|old copy/, choice % 2 === 0);
}

/** A new checkout of a text that has written to a shared mix must not take it back. */
async function useOldFile(world: World, { choice }: Episode) {
  const { homes, retired, comment } = world.used[choice % world.used.length] as File;
  if ([...homes, ...retired].some((one) => one.includes("dir"))) return;
  if (homes.join() === world.current.homes.join()) return;
  const file = world.file(homes, retired, comment);
  const { status, output } = await world.run("serve", file.path);
  assert.equal(status, 1, "an old file has taken over");
  world.count("old files");
  const goesBack = choice % 2 === 0 && !output.includes("gives up");
  await (goesBack ? world.settle(file, /replaced these routes/) : world.settle(world.current));
}

/** No record can show what happens to the only part of a mix. */
function partOf({ homes }: File, choice: number): string | undefined {
  return new Set(homes).size > 1 ? homes[choice % homes.length] : undefined;
}

/** A file that names only stores which are gone would rightly begin a new mix. */
async function discard(world: World, address: string): Promise<void> {
  await world.closeHandles();
  volumes.delete(address);
  [world.files, world.used] = [[world.current], [world.current]];
}

test("no move, restore, copy or old file loses a write", { timeout: 3_600_000 }, async () => {
  const files = await workspace();
  const counts: Record<string, number> = {};
  const count = (event: string) => void (counts[event] = (counts[event] ?? 0) + 1);
  const episodes = fc.array(episode, { minLength: 1, maxLength: 10, size: "max" });
  const property = fc.property(fc.constantFrom(...pools), episodes, async (pool, all) => {
    const at = (indexes: readonly number[]) => indexes.map((one) => pool[one % pool.length] ?? "");
    const world = new World(files, at([1, 0, 0]), count);
    const backups = new Map<string, Volume>();
    try {
      await world.restore(world.current);
      for (const { type, homes, ...rest } of all) {
        await world.settle(world.current);
        await world.use(world.current, rest.choice + 2);
        const step = { ...rest, homes: at(homes), backups };
        await type(world, step);
        await world.check();
        if (rest.choice % 7 === 0) await drill(world, step);
      }
    } catch (cause) {
      throw new Error(world.trace.join("\n"), { cause });
    } finally {
      await world.closeHandles();
    }
  });
  const numRuns = process.env["SOAK"] === "true" ? 1_000 : 40;
  await fc.assert(property, { numRuns, seed: Number(process.env["SEED"]), endOnFailure: true });
  expect(Object.keys(counts).sort()).toEqual([
    "acknowledged writes",
    "advised commands",
    "drills with a directory and a shared part",
    "fenced writes",
    "old files",
    "replaced movers",
    "replaced restores",
  ]);
});
