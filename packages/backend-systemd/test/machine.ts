/** One systemd for all tests of a file. */

import { join } from "node:path";
import { startSystemd, type SystemdMachine } from "@engenho/testbed";
import { afterAll, beforeAll, expect } from "vitest";
import { problem } from "./support.ts";

export interface TestMachine {
  readonly root: string;
  readonly pid: number;
  /** The path of a file in /etc/systemd/system. */
  path(name: string): string;
  run: SystemdMachine["run"];
  /** Fails the test if the command fails. */
  systemctl(...words: readonly string[]): Promise<string>;
  show(unit: string, property: string): Promise<string>;
  expectActive(...units: readonly string[]): Promise<void>;
}

export function useMachine(): TestMachine {
  let machine: SystemdMachine;
  beforeAll(async () => {
    if (problem === undefined) machine = await startSystemd();
  });
  afterAll(() => machine?.close());

  const systemctl = async (...words: readonly string[]): Promise<string> => {
    const result = await machine.run("systemctl", ...words);
    expect(result).toMatchObject({ code: 0 });
    return result.output.trim();
  };
  const show = (unit: string, property: string): Promise<string> =>
    systemctl("show", "--value", `--property=${property}`, unit);
  return {
    get root() {
      return machine.root;
    },
    get pid() {
      return machine.pid;
    },
    path: (name) => join(machine.root, "etc/systemd/system", name),
    run: (file, ...words) => machine.run(file, ...words),
    systemctl,
    show,
    async expectActive(...units) {
      for (const unit of units)
        await expect.poll(() => show(unit, "ActiveState"), { message: unit }).toBe("active");
    },
  };
}
