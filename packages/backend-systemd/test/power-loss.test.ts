/**
 * After a power loss on a real filesystem during writes, every acknowledged record exists and has
 * its unit.
 */

import { existsSync, globSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { startSystemd } from "@engenho/testbed";
import { expect, test } from "vitest";
import { mountDisk } from "./real-disk.ts";
import { daemon, openStore, problem, service, unit } from "./support.ts";

const rounds = process.env["SOAK"] === "true" ? 20 : 2;
/** Two rounds for each test, so that the time limit does not depend on the number of rounds. */
const cases = (["ext4", "xfs"] as const).flatMap((type) =>
  Array.from({ length: rounds / 2 }, (_, pair) => [type, 2 * pair] as const),
);
const valueIn = (bytes: Uint8Array) => /echo (\d+)/.exec(Buffer.from(bytes).toString())?.[1];

test.skipIf(problem !== undefined).for(cases)(
  "%s, from round %i",
  async ([type, first], { skip }) => {
    skip(process.env["CI"] !== "true" && !existsSync("/usr/sbin/xfs_io"), "xfsprogs is missing");
    const disk = await mountDisk(type);
    await using machine = await startSystemd();
    const open = () => openStore({ root: machine.root, directory: join(disk.path, "new/store") });
    /**
     * By name: the last acknowledged value, followed by values whose writes may have landed since.
     */
    const allowed = new Map(
      [..."abcdefgh"].map((name) => [name, [undefined as string | undefined]]),
    );
    let store = await open();
    let count = 0;

    for (let round = first; round < first + 2; round++) {
      const last = count + 12 + 17 * round;
      let cut: Promise<unknown> | undefined;
      const writers = [...allowed].map(async ([name, values]) => {
        for (;;) {
          const value = ++count % 4 === 0 && values.at(-1) !== undefined ? undefined : `${count}`;
          if (count === last) cut = disk.cutPower();
          values.push(value);
          const body = unit("Service", name, { Service: { ExecStart: `/bin/echo ${value}` } });
          await (value === undefined ? store.delete(service(name)) : store.apply("json", body));
          // An acknowledgement after the power cut does not count: fsync can succeed while the
          // kernel discards its log.
          if (cut === undefined) values.shift();
        }
      });
      await Promise.allSettled(writers);
      expect(count).toBeGreaterThanOrEqual(last);
      await cut;
      await store.close();
      await machine.reboot();
      await disk.restorePower();

      store = await open();
      const { items } = await store.list(service("a").kind, undefined, "json");
      for (const [name, values] of allowed) {
        const stored = items
          .filter(({ ref }) => ref.name === name)
          .map(({ body }) => valueIn(body));
        expect(values, `${name} in round ${round}`).toContain(stored[0]);
        const files = globSync(`${machine.root}/etc/systemd/system/${name}.service`);
        expect(files.map((path) => valueIn(readFileSync(path)))).toEqual(stored);
        allowed.set(name, [stored[0]]);
      }
    }
  },
);

test.skipIf(problem !== undefined).for(["ext4", "xfs"] as const)(
  "a boot finds the unit files of a closed store without another open: %s",
  async (type, { skip }) => {
    skip(process.env["CI"] !== "true" && !existsSync("/usr/sbin/xfs_io"), "xfsprogs is missing");
    const disk = await mountDisk(type);
    await using machine = await startSystemd();
    // The units are on that disk, and the records are not.
    const units = join(disk.path, "etc/systemd/system");
    mkdirSync(units, { recursive: true });
    symlinkSync(join(machine.root, "run"), join(disk.path, "run"));
    const store = await openStore({ root: disk.path, autoReload: false });
    for (const name of ["changed", "deleted"]) await store.apply("json", daemon(name, "1"));
    await store.apply("json", daemon("changed", "2"));
    await store.apply("json", daemon("new"));
    await store.delete(service("deleted"));
    await store.close();
    await disk.cutPower();
    await disk.restorePower();

    expect(globSync("**/*.service", { cwd: units }).toSorted()).toEqual([
      "changed.service",
      "new.service",
      "testbed.target.wants/changed.service",
      "testbed.target.wants/new.service",
    ]);
    expect(readFileSync(join(units, "changed.service"), "utf8")).toContain("sleep 2");
  },
);
