/** Test helpers that observe what a store does to the rest of a machine. */

import fs from "node:fs";
import { join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import { afterEach, expect, vi } from "vitest";
import { Bus } from "../src/bus.ts";
import { useMachine } from "./machine.ts";
import { openStore } from "./support.ts";

export const machine = useMachine();
afterEach(() => void vi.restoreAllMocks());

/** The machine never reaches this target, so its units are started only by the store. */
export const enabled = { Install: { WantedBy: "multi-user.target" } };
export const early = { DefaultDependencies: false };
export const stays = { Type: "oneshot", RemainAfterExit: true, ExecStart: "/bin/true" };

export const open = (): Promise<StoreBackend> => openStore({ root: machine.root });

export const stateOf = (name: string): Promise<string> => machine.show(name, "ActiveState");

/** A command that adds a line to a file in /run. */
export const logs = (file: string, line = "ran"): string =>
  `/bin/sh -c 'echo ${line} >>/run/${file}'`;

/** Waits until systemd has done all that it was asked to. */
export async function jobsDone(): Promise<void> {
  await expect.poll(() => machine.systemctl("list-jobs", "--no-legend")).toBe("");
}

/** The lines that `logs` has written, once no job is left that could write more. */
export async function logged(file: string): Promise<readonly string[]> {
  await jobsDone();
  const path = join(machine.root, "run", file);
  return fs.existsSync(path) ? fs.readFileSync(path, "utf8").trimEnd().split("\n") : [];
}

/** Writes and starts a unit of another owner. */
export async function startForeign(name: string, text: string): Promise<void> {
  fs.writeFileSync(machine.path(name), text);
  await machine.systemctl("daemon-reload");
  await machine.systemctl("start", name);
}

export async function countReloads(work: () => Promise<unknown>): Promise<number> {
  const spy = vi.spyOn(Bus.prototype, "call");
  await work();
  const reloads = spy.mock.calls.filter(([{ member }]) => member === "Reload").length;
  spy.mockRestore();
  return reloads;
}
