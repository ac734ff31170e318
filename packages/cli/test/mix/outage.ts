/** A mix whose server fails over during a command, and an operator who follows each refusal. */

import { formatReference } from "@engenho/sdk";
import { assert } from "vitest";
import * as processes from "./processes.ts";
import { type Content, contentAt, entryOf, open, run, shownBy } from "./processes.ts";
import { stopReplica, volumes } from "./volumes.ts";

type Workspace = Awaited<ReturnType<typeof processes.workspace>>;

const kinds = ["Secret", "ConfigMap", "Pod"];
const keys = kinds.flatMap((kind) => ["x", "y", "z"].map((name) => `${kind} default/${name}`));

export function allWith(value: number): Content {
  return Object.fromEntries(keys.map((key) => [key, value]));
}

/** What any store has, whether or not the mix shows it. */
function stored(): Content {
  return Object.assign({}, ...[...volumes.keys()].map(contentAt));
}

/** Both conditions are asked before and after each write of a command, until they have held. */
interface Failover {
  /** The stores on the server. */
  readonly of: readonly string[];
  readonly replicaStops: (step: number) => boolean;
  readonly isPromoted: (step: number) => boolean;
}

export class Outage {
  readonly file: string;
  readonly trace: string[] = [];
  readonly refusals: string[] = [];
  /** What the stores had after the failover, apart from writes in flight. Undefined until then. */
  survivors: Content | undefined;
  readonly #workspace: Workspace;
  /** Each kills a command that has been paused. */
  readonly #paused: (() => Promise<unknown>)[] = [];
  readonly #inFlight = new Set<string>();
  #homes: readonly string[] = [];
  #retired: readonly string[] = [];
  #failover: Failover | undefined;
  #promote: (() => void) | undefined;
  #step = 0;

  private constructor(workspace: Workspace) {
    this.#workspace = workspace;
    this.file = workspace.file({});
  }

  /** @param homes The stores of Secrets, ConfigMaps and Pods. Each resource has the value 1. */
  static async of(workspace: Workspace, homes: readonly string[]): Promise<Outage> {
    volumes.clear();
    const outage = new Outage(workspace);
    outage.route(homes);
    const { status, output } = await run(outage.restoreCommand(1));
    assert.equal(status, 0, output);
    return outage;
  }

  get moveCommand(): readonly string[] {
    return ["serve", this.file];
  }

  restoreCommand(value: number): readonly string[] {
    return ["restore", this.file, this.#workspace.snapshot(allWith(value)), "--replace"];
  }

  /** Rewrites the file, and retires the stores that lose their routes. */
  route(homes: readonly string[]): void {
    const known = new Set([...this.#homes, ...this.#retired]);
    this.#retired = [...known].filter((one) => !homes.includes(one));
    this.#homes = homes;
    const routes = kinds.slice(0, -1).map((kind, at) => ({ kinds: [kind], store: homes[at] }));
    const store = { routes, otherwise: homes.at(-1), retired: this.#retired, misplaced: "move" };
    this.trace.push(JSON.stringify(store));
    this.#workspace.file(store, "", this.file);
  }

  expect(failover: Failover): void {
    this.#failover = failover;
  }

  /** Promotes the replica, if it has stopped and is still a replica. */
  failOver(): void {
    if (this.#promote === undefined || this.survivors !== undefined) return;
    this.#promote();
    const settled = Object.entries(stored()).filter(([key]) => !this.#inFlight.has(key));
    this.survivors = Object.fromEntries(settled);
    this.trace.push(`failover at step ${this.#step}`);
  }

  /** Runs a command, and pauses it before or after a write once `pauses` holds. */
  async start(args: readonly string[], pauses: (step: number) => boolean = () => false) {
    const command = await processes.runUntil(args, (ref, isDone) => {
      if (isDone) this.#inFlight.delete(formatReference(ref));
      else this.#inFlight.add(formatReference(ref));
      const step = this.#step++;
      if (this.#failover?.replicaStops(step)) this.#promote ??= stopReplica(this.#failover.of);
      if (this.#failover?.isPromoted(step)) this.failOver();
      return pauses(step);
    });
    const end = async (how: "kill" | "resume") => {
      const result = await command[how]();
      this.trace.push(`${command.isPaused ? how : "run"} ${args[0]}: ${result.output}`);
      assert.notMatch(result.output, /TypeError|undefined|keep changing/);
      return result;
    };
    if (command.isPaused) this.#paused.push(() => command.kill());
    return { isPaused: command.isPaused, end };
  }

  async run(args: readonly string[]) {
    return (await this.start(args)).end("resume");
  }

  /** Repeats a command until it succeeds, and returns what the mix then shows. */
  async finish(args: readonly string[]): Promise<Content> {
    for (let attempt = 0; attempt < 6; attempt++) {
      const { status, output } = await this.run(args);
      const shown = status === 0 ? await shownBy(this.file).catch(() => undefined) : undefined;
      if (shown !== undefined) return shown;
      if (output.includes("is refused")) await this.#follow(output);
      await processes.deleteDivergedCopy(output);
    }
    return assert.fail("the advice does not lead to an open mix");
  }

  /** Takes the first advice that needs no backup, and saves nothing. */
  async #follow(refusal: string): Promise<void> {
    this.refusals.push(refusal);
    if (refusal.includes("end every other command"))
      for (const kill of this.#paused.splice(0)) await kill();
    const dropped = /(vol:\w+).* remove it from the file/.exec(refusal)?.[1];
    if (dropped !== undefined && this.#retired.includes(dropped)) {
      this.#retired = this.#retired.filter((one) => one !== dropped);
      return this.route(this.#homes);
    }
    for (const [, address = "", listed = ""] of refusal.matchAll(/(vol:\w+) holds .+?: (.+)/g)) {
      await using store = await open(address);
      for (const key of listed.split(", ")) await store.delete(entryOf(key, 0).ref);
    }
    const forget = /engenho (forget [^,]+)/.exec(refusal)?.[1];
    if (forget !== undefined) await this.run(forget.replaceAll("'", "").split(" "));
  }
}
