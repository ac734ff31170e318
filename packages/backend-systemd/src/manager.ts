/** What is asked of systemd's manager. */

import { setTimeout as sleep } from "node:timers/promises";
import { batched } from "./batched.ts";
import type { Bus } from "./bus.ts";

const managerPath = "/org/freedesktop/systemd1";
const systemd = "org.freedesktop.systemd1";

/** Properties of a unit, as D-Bus gives them: these and many more. */
export interface Properties {
  readonly ActiveState: string;
  readonly Result?: string;
  readonly ExecMainStatus?: number;
  /** In microseconds. */
  readonly ActiveEnterTimestamp?: bigint;
}

/** A running systemd, of the machine or of a user. */
export class Manager {
  readonly #bus: Bus;

  constructor(bus: Bus) {
    this.#bus = bus;
  }

  /** Where it looks for unit files, the first before the others. */
  unitPath(): Promise<readonly string[]> {
    return this.#get(managerPath, `${systemd}.Manager`, "UnitPath");
  }

  /** Has units loaded from their files, and says of each why it cannot be: nothing if it can. */
  async loadErrors(names: readonly string[], isFirst = true): Promise<readonly string[]> {
    const units = await this.#ask<readonly string[][]>("ListUnitsByNames", "as", [names]);
    // See `start`.
    if (isFirst && units.some(([, , state]) => state === "not-found"))
      return await this.reload().then(() => this.loadErrors(names, false));
    const errors = units.map(async ([, , state, , , , path = ""]) =>
      state === "loaded" ? [] : this.#get<string[]>(path, `${systemd}.Unit`, "LoadError"),
    );
    return (await Promise.all(errors)).map(([, reason = ""]) => reason);
  }

  /** The properties of a unit that is loaded: all that it has in common with others, and those of its type. */
  async properties(name: string, type: string): Promise<Properties | undefined> {
    const path = await this.find(name);
    if (path === undefined) return undefined;
    const own = await this.#get<object>(path, `${systemd}.${type}`);
    return { ...own, ...(await this.#get<Properties>(path, `${systemd}.Unit`)) };
  }

  /** Has it read all units anew. What was written before the call is seen. */
  readonly reload: () => Promise<void> = batched<void, void>(() => this.#ask("Reload"));

  /** One property that all units have, of one that is loaded. */
  async property<Value>(name: string, property: string): Promise<Value | undefined> {
    const path = await this.find(name);
    return path === undefined ? undefined : this.#get(path, `${systemd}.Unit`, property);
  }

  /** Resolves when it has taken the job, whose end is the state of the unit, or to the reason why it refuses to. */
  async start(name: string, verb: "Start" | "Restart"): Promise<string | undefined> {
    const ask = () => refusalOf(this.#ask(`${verb}Unit`, "ss", [name, "replace"]));
    // systemd looks for new files when their directory has another time, which a coarse clock may not have given it.
    return (await ask()) === undefined ? undefined : await this.reload().then(ask);
  }

  /** Resolves when the unit has stopped, whatever time that takes, or will not be stopped by hand. */
  async stop(name: string, signal: AbortSignal): Promise<void> {
    if ((await refusalOf(this.#ask("StopUnit", "ss", [name, "replace"]))) !== undefined) return;
    for (let pause = 5; !signal.aborted; pause = Math.min(2 * pause, 250)) {
      const state = (await this.property<string>(name, "ActiveState")) ?? "inactive";
      if (state === "inactive" || state === "failed") return;
      await sleep(pause, undefined, { signal }).catch(() => undefined);
    }
  }

  /** Forgets that it failed, which would keep it in lists. */
  readonly resetFailed = (name: string): Promise<unknown> =>
    refusalOf(this.#ask("ResetFailedUnit", "s", [name]));

  /** Removes every link to it. */
  readonly disable = (name: string): Promise<unknown> =>
    this.#ask("DisableUnitFiles", "asb", [[name], false]);

  /** Removes what administrators have added to it. */
  readonly revert = (name: string): Promise<unknown> =>
    this.#ask("RevertUnitFiles", "as", [[name]]);

  /** The path of a unit whose file it has read: it goes by that until it is told to reload. */
  async find(name: string): Promise<string | undefined> {
    return await this.#ask<string>("GetUnit", "s", [name]).catch((error: Error) => {
      if (error.name === `${systemd}.NoSuchUnit`) return undefined;
      throw error;
    });
  }

  #ask<Answer>(member: string, signature = "", body: unknown[] = []): Promise<Answer> {
    const call = { path: managerPath, interface: `${systemd}.Manager`, member };
    return this.#bus.call({ ...call, signature, body });
  }

  /** One property, or all of an interface. */
  #get<Value>(path: string, ...body: [owner: string, name?: string]): Promise<Value> {
    const member = body.length === 1 ? "GetAll" : "Get";
    const call = { path, interface: "org.freedesktop.DBus.Properties", member, body };
    return this.#bus.call({ ...call, signature: "s".repeat(body.length) });
  }
}

/** Why it was not done, if so. What systemd itself refuses about a unit is that unit's state, and no trouble of the store's. */
async function refusalOf(asked: Promise<unknown>): Promise<string | undefined> {
  try {
    await asked;
    return undefined;
  } catch (error) {
    if (error instanceof Error && error.name.startsWith(systemd)) return error.message;
    throw error;
  }
}
