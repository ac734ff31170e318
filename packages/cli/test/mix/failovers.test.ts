/** Moves and restores during which a server loses its last writes. */

import * as fc from "fast-check";
import { assert, expect, test } from "vitest";
import { allWith, Outage } from "./outage.ts";
import { contentAt, entryOf, open, runUntil, shownBy, workspace } from "./processes.ts";
import { stopReplica, volumes } from "./volumes.ts";

const secretsIn = (address: string, value = 1): number =>
  Object.entries(contentAt(address)).filter(
    ([key, found]) => key.startsWith("Secret") && found === value,
  ).length;

/** Secrets are about to move from `source` to `vol:b`. */
async function move(source = "vol:a"): Promise<Outage> {
  const outage = await Outage.of(await workspace(), [source, "vol:b", source]);
  outage.route(["vol:b", "vol:b", source]);
  return outage;
}

async function write(address: string, key: string, value: number): Promise<void> {
  await using store = await open(address);
  await store.apply("native", entryOf(key, value).envelope);
}

test.for(["vol:a", "vol:dira"])(
  "a failover during the copies from %s loses nothing",
  async (source) => {
    const outage = await move(source);
    outage.expect({
      of: ["vol:b"],
      replicaStops: () => secretsIn("vol:b") === 1,
      isPromoted: () => secretsIn("vol:b") === 3,
    });
    const mover = await outage.start(outage.moveCommand, () => secretsIn(source) < 3);
    expect(outage.survivors).toEqual(allWith(1));
    expect(secretsIn("vol:b"), "the lost copies are made again before any delete").toBe(3);
    await mover.end("resume");
    expect(await outage.finish(outage.moveCommand)).toEqual(allWith(1));
    expect(outage.refusals).toEqual([]);
  },
);

test("a target that loses copies after the deletes is refused", async () => {
  const outage = await move();
  outage.expect({
    of: ["vol:b"],
    replicaStops: () => secretsIn("vol:b") === 1,
    isPromoted: () => secretsIn("vol:a") === 1,
  });
  const goneBack = "the part vol:b has gone back in time";
  expect((await outage.run(outage.moveCommand)).output).toContain(goneBack);
  expect(await outage.finish(outage.moveCommand)).toEqual(outage.survivors);
  expect(outage.refusals).toEqual([expect.stringContaining(goneBack)]);
});

test("a delete that reaches a replica without the copy is undone", async () => {
  const outage = await move();
  const promote = stopReplica(["vol:a", "vol:b"]);
  const mover = await runUntil(
    outage.moveCommand,
    ({ kind }, isDone) => kind === "Secret" && !isDone && secretsIn("vol:b") === 3,
  );
  promote();
  expect((await mover.resume()).output).toContain("may have written Secret default/x late");
  expect(await outage.finish(outage.moveCommand)).toEqual(allWith(1));
});

test("an outdated copy stops the move before the first delete", async () => {
  const outage = await move();
  await (await outage.start(outage.moveCommand, () => secretsIn("vol:b") === 3)).end("kill");
  await write("vol:a", "Secret default/z", 2);
  expect((await outage.run(outage.moveCommand)).output).toContain("default/z differs");
  expect(secretsIn("vol:a")).toBe(2);
  expect(await outage.finish(outage.moveCommand)).toEqual({ ...allWith(1), "Secret default/z": 2 });
});

test("a source that loses the start of a move keeps what has not been copied", async () => {
  const outage = await move();
  outage.expect({
    of: ["vol:a"],
    replicaStops: () => true,
    isPromoted: () => secretsIn("vol:b") === 1,
  });
  expect(await outage.finish(outage.moveCommand)).toEqual(allWith(1));
  expect(outage.refusals).toEqual([expect.not.stringContaining("delete them")]);
});

test("an old version in such a source does not replace its newer copy", async () => {
  const outage = await move();
  const promote = stopReplica(["vol:a"]);
  await write("vol:a", "Secret default/x", 2);
  await (await outage.start(outage.moveCommand, () => secretsIn("vol:b", 2) === 1)).end("kill");
  promote();
  expect(await outage.finish(outage.moveCommand)).toEqual({ ...allWith(1), "Secret default/x": 2 });
});

test("the refusal of an old backup during a move says that deleted resources return", async () => {
  const outage = await move();
  const restoreBackup = stopReplica(["vol:a"]);
  await outage.finish(outage.moveCommand);
  await outage.run(["delete", "Secret", "x", "--store", outage.file]);
  expect(secretsIn("vol:b")).toBe(2);
  outage.route(["vol:b", "vol:c", "vol:a"]);
  const hasCopied = () => volumes.has("vol:c") && "ConfigMap default/x" in contentAt("vol:c");
  await (await outage.start(outage.moveCommand, hasCopied)).end("kill");
  restoreBackup();
  expect(await outage.finish(outage.moveCommand)).toEqual(allWith(1));
  expect(outage.refusals).toEqual([expect.stringContaining("brings back the deleted resources")]);
});

test("a refusal says that the leftovers in an old part may be the newer versions", async () => {
  const outage = await move();
  const promote = stopReplica(["vol:a"]);
  await outage.finish(outage.moveCommand);
  promote();
  await write("vol:a", "Secret default/x", 2);
  expect((await outage.run(outage.moveCommand)).output).toMatch(
    /gone back in time.*Secret default\/x.*may be newer.*compare them.*delete them in vol:a/s,
  );
});

test("two old copies are not both told to delete a resource", async () => {
  const outage = await Outage.of(await workspace(), ["vol:a", "vol:b", "vol:c"]);
  outage.route(["vol:b", "vol:b", "vol:c"]);
  await (await outage.start(outage.moveCommand, () => secretsIn("vol:b") === 1)).end("kill");
  await write("vol:a", "Secret default/x", 2);
  const promote = stopReplica(["vol:a", "vol:b"]);
  await (await outage.start(outage.moveCommand, () => secretsIn("vol:b") === 2)).end("kill");
  promote();
  expect(await outage.finish(outage.moveCommand)).toEqual({ ...allWith(1), "Secret default/x": 2 });
});

test("a retired part that has its resources back stays in the file", async () => {
  const outage = await Outage.of(await workspace(), ["vol:a", "vol:b", "vol:c"]);
  const promote = stopReplica(["vol:a", "vol:b"]);
  outage.route(["vol:b", "vol:b", "vol:c"]);
  await outage.finish(outage.moveCommand);
  promote();
  expect(await outage.finish(outage.moveCommand)).toEqual(allWith(1));
  expect(outage.refusals).toEqual([expect.stringContaining("may have the only copy")]);
});

test("a restore fails at whichever step a part loses it", async () => {
  const files = await workspace();
  for (let lag = 0; ; lag++) {
    const outage = await Outage.of(files, ["vol:a", "vol:b", "vol:b"]);
    let steps = 0;
    let isDuringWrites = false;
    outage.expect({
      of: ["vol:a"],
      replicaStops: () => secretsIn("vol:a", 2) > 0,
      isPromoted() {
        if (secretsIn("vol:a", 2) < 3) return false;
        isDuringWrites = Object.values(contentAt("vol:b")).includes(1);
        return steps++ === lag;
      },
    });
    const { status, output } = await outage.run(outage.restoreCommand(2));
    if (outage.survivors === undefined) return assert.isAbove(lag, 10);
    expect(status, output).toBe(1);
    expect(output).toMatch(/vol:a has gone back in time.*partly restored/s);
    if (isDuringWrites)
      assert.include(await shownBy(outage.file).then(() => "", String), "has not finished");
    expect(await outage.finish(outage.restoreCommand(2))).toEqual(allWith(2));
  }
});

const shared = ["vol:a", "vol:b", "vol:c"];
const number = (max: number) => fc.noBias(fc.nat(max));
const homes = fc.array(fc.noBias(fc.constantFrom(...shared, ...shared, "vol:dird")), {
  minLength: 3,
  maxLength: 3,
});
/** Times are steps, of which each write has two. A move has about sixty. */
const scenarios = fc.noBias(
  fc.record({
    work: fc.constantFrom("move", "move", "move that is called off", "restore"),
    before: homes,
    after: homes,
    server: fc.subarray(shared, { minLength: 1 }),
    replicaStopsAt: number(40),
    lag: number(45),
    fault: fc.constantFrom("none", "dies", "pauses"),
    faultAt: number(60),
  }),
);
type Scenario = typeof scenarios extends fc.Arbitrary<infer Value> ? Value : never;

/** Returns what has happened. */
async function play(outage: Outage, scenario: Scenario): Promise<readonly string[]> {
  const { work, before, after, server, replicaStopsAt, lag, fault, faultAt } = scenario;
  const events: string[] = [];
  outage.expect({
    of: server,
    replicaStops: (step) => step >= replicaStopsAt,
    isPromoted: (step) => step > replicaStopsAt + lag,
  });
  if (work !== "restore") outage.route(after);
  const command = work === "restore" ? outage.restoreCommand(2) : outage.moveCommand;
  const first = await outage.start(command, (step) => fault !== "none" && step >= faultAt);
  if (work === "move that is called off") outage.route(before);
  if (first.isPaused) events.push(`a command ${fault}`);
  const isLocked = [...volumes.values()].some((volume) => volume.isLocked);
  if (first.isPaused && fault === "pauses" && !isLocked) await outage.finish(command);
  const { status } = await first.end(fault === "dies" ? "kill" : "resume");

  if (work === "restore") {
    const shown = status === 0 ? await shownBy(outage.file) : await outage.finish(command);
    assert.deepEqual(shown, allWith(2), "a restore has succeeded, but a part has lost it");
    return outage.survivors === undefined ? events : [...events, "a restore meets a failover"];
  }
  await outage.finish(command);
  outage.failOver();
  const shown = await outage.finish(command);
  assert.include(shown, outage.survivors ?? allWith(1), "more is lost than the server has lost");
  if (outage.refusals.length > 0) events.push("advice is followed");
  if (Object.keys(shown).length === Object.keys(allWith(1)).length) return events;
  assert.include(outage.refusals.join(), "gives up", "no refusal has named the loss");
  return [...events, "a loss is named"];
}

test("a paused mover is ended before forget takes its move back", async () => {
  const before = ["vol:c", "vol:b", "vol:c"];
  const outage = await Outage.of(await workspace(), before);
  await play(outage, {
    work: "move that is called off",
    before,
    after: ["vol:c", "vol:b", "vol:a"],
    server: ["vol:a", "vol:b"],
    replicaStopsAt: 24,
    lag: 10,
    fault: "pauses",
    // Just before its first delete.
    faultAt: 32,
  });
  expect(outage.refusals).toEqual([expect.stringContaining("end every other command")]);
});

test("no failover loses a resource silently", { timeout: 3_600_000 }, async () => {
  const files = await workspace();
  const events = new Set<string>();
  const property = fc.property(scenarios, async (one) => {
    // The manual states this limit: only the command itself can undo a delete that was in flight.
    const stepsAfterFailover = one.faultAt - (one.replicaStopsAt + one.lag + 1);
    fc.pre(one.fault === "none" || ![1, 2].includes(stepsAfterFailover));
    const outage = await Outage.of(files, one.before);
    try {
      for (const event of await play(outage, one)) events.add(event);
    } catch (cause) {
      throw new Error(outage.trace.join("\n"), { cause });
    }
  });
  const isSoak = process.env["SOAK"] === "true";
  const numRuns = isSoak ? 1_000 : 25;
  await fc.assert(property, { numRuns, seed: Number(process.env["SEED"]), endOnFailure: true });
  // A few runs need not meet the rare events.
  if (!isSoak) return assert.include([...events], "advice is followed");
  expect([...events].sort()).toEqual([
    "a command dies",
    "a command pauses",
    "a loss is named",
    "a restore meets a failover",
    "advice is followed",
  ]);
});
