/** What a mix may show, and an operator who does exactly what each refusal says. */

import { copyFileSync } from "node:fs";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { assert } from "vitest";
import * as processes from "./processes.ts";
import { type Content, contentAt, entryOf, open, run, shownBy, valueOf } from "./processes.ts";
import { volumes } from "./volumes.ts";

const kinds = ["Secret", "ConfigMap", "Pod"];
const written = kinds.map((kind) => `${kind} default/x`);
/** Only restores write these, each time with one value, so they reveal half a restore. */
const restored = kinds.map((kind) => `${kind} default/restored`);
const keys = [...written, ...restored];

export interface File {
  readonly path: string;
  /** The store of each kind. */
  readonly homes: readonly string[];
  readonly retired: readonly string[];
  readonly comment: string;
}

export class World {
  readonly trace: string[] = [];
  /** The file with which the mix last opened for writing. */
  current: File;
  /** The files that readers try. */
  files: File[] = [];
  /** The files that have written to the mix. */
  used: File[] = [];
  #handles: StoreBackend[] = [];
  #acknowledged: Content = {};
  /** Values of writes with an unknown outcome, and of losses that a message has named. */
  #possible: Content[] = [];
  #mayBeTorn = false;
  #serial = 0;
  readonly #workspace: Awaited<ReturnType<typeof processes.workspace>>;
  readonly count: (event: string) => void;

  constructor(
    workspace: Awaited<ReturnType<typeof processes.workspace>>,
    homes: readonly string[],
    count: (event: string) => void,
  ) {
    volumes.clear();
    this.#workspace = workspace;
    this.count = count;
    this.current = this.file(homes);
  }

  file(homes: readonly string[], earlier: readonly string[] = [], comment = `${++this.#serial}`) {
    const retired = [...new Set(earlier)].filter((one) => !homes.includes(one));
    const routes = kinds.slice(0, -1).map((kind, at) => ({ kinds: [kind], store: homes[at] }));
    const store = { routes, otherwise: homes.at(-1), retired, misplaced: "move" };
    const path = this.#workspace.file(store, comment);
    this.trace.push(`${path}: ${homes.join()}, retired: ${retired.join()}`);
    return { path, homes, retired, comment };
  }

  /** Makes a change through a file of its own, and then gives that file these stores. */
  async editLastWriter(homes: readonly string[]): Promise<File> {
    const last = this.file(this.current.homes);
    await (await this.restore(last)).end("resume");
    const edited = this.file(homes);
    copyFileSync(edited.path, last.path);
    return { ...edited, path: last.path };
  }

  /** Runs a command, and pauses it at its `at`th step. Each write has two. */
  async start(args: readonly string[], at = Infinity, onSuccess = () => {}) {
    let steps = 0;
    const before = [...volumes.keys()].map(contentAt);
    const process = await processes.runUntil(args, () => steps++ >= at);
    const end = async (how: "kill" | "resume") => {
      const result = await process[how]();
      this.trace.push(`${process.isPaused ? how : "run"} ${args.join(" ")}: ${result.output}`);
      assert.notMatch(result.output, /TypeError|undefined|keep changing/);
      if (result.status === 0 && !process.isPaused) onSuccess();
      const late = /may have written (.+) late/.exec(result.output)?.[1];
      if (late === undefined) return result;
      this.count("replaced movers");
      for (const one of before) if (late in one) this.#possible.push({ [late]: one[late] });
      return result;
    };
    if (process.isPaused) this.trace.push(`pause ${args.join(" ")} at ${at}`);
    const result = process.isPaused ? undefined : await end("resume");
    return { end: async (how: "kill" | "resume") => result ?? end(how) };
  }

  async run(...args: readonly string[]) {
    return (await this.start(args)).end("resume");
  }

  emptySnapshot(): string {
    return this.#workspace.snapshot({});
  }

  restore(file: File, at?: number) {
    const value = ++this.#serial;
    const content = Object.fromEntries(keys.map((key) => [key, value]));
    this.#possible.push(content);
    return this.start(
      ["restore", file.path, this.#workspace.snapshot(content), "--replace"],
      at,
      () => {
        this.#acknowledged = { ...content };
        this.#mayBeTorn = false;
      },
    );
  }

  /** Opens a program's handle. One on shared stores stays open, and soon has old routes. */
  async use(file: File, choice: number): Promise<void> {
    const handle = await open(file.path).catch(ignoreRefusal);
    if (handle === undefined) return;
    this.trace.push(`open ${file.path}`);
    await this.#write(handle, choice);
    if ([...file.homes, ...file.retired].some((one) => one.includes("dir"))) await handle.close();
    else if (this.#handles.push(handle) > 2) await this.#handles.shift()?.close();
  }

  /** Makes a call through each open handle. */
  async traffic(choice: number): Promise<void> {
    for (const [index, handle] of this.#handles.entries())
      await (choice % 5 === 0 ? this.#read(handle, choice) : this.#write(handle, choice + index));
  }

  async closeHandles(): Promise<void> {
    for (const handle of this.#handles.splice(0)) await handle.close();
  }

  /** Whichever file a reader has, it sees the acknowledged writes or is refused. */
  async check(): Promise<void> {
    const writes = () => [...volumes.values()].map(({ log }) => log.length);
    const before = writes();
    for (const { path } of this.files.slice(-3)) {
      const content = await shownBy(path).catch(ignoreRefusal);
      if (content !== undefined) this.#checkContent(content);
    }
    assert.deepEqual(writes(), before, "a reader has written");
  }

  /**
   * Opens the mix as a writer, and follows the advice of each refusal.
   *
   * @param expected The refusals that the steps before can explain.
   */
  async settle(file: File, expected = /$^/, prefersRestore = false): Promise<void> {
    for (let round = 0; ; round++) {
      const { status, output } = await this.#serveWithOriginals(file);
      this.trace.push(`settle ${file.path}: ${output}`);
      if (status === 0) break;
      assert.isBelow(round, 1, "the advice does not lead to an open mix");
      // A write that was not acknowledged can stay behind in the part that its kind has left.
      if (!/is refused: .*\n.*(reads from another part|has gone on without)/.test(output))
        assert.match(output, expected);
      await this.#follow(file, output, prefersRestore);
    }
    const content = await shownBy(file.path);
    this.#checkContent(content);
    [this.#acknowledged, this.#possible, this.current] = [content, [], file];
    for (const list of [this.files, this.used]) if (!list.includes(file)) list.push(file);
  }

  /** An unacknowledged write can also change an original that a killed move has copied. */
  async #serveWithOriginals(file: File): ReturnType<typeof run> {
    for (;;) {
      const result = await run(["serve", file.path]);
      if (!(await processes.deleteDivergedCopy(result.output))) return result;
      this.trace.push(`delete the copy: ${result.output}`);
    }
  }

  async #follow(file: File, refusal: string, prefersRestore: boolean): Promise<void> {
    let command = async () => (await this.restore(file)).end("resume");
    if (!prefersRestore || !refusal.includes("SNAPSHOT --replace")) {
      for (const [, store = "", listed = ""] of refusal.matchAll(/(\S+) holds [^:\n]+: (.+)/g))
        for (const key of listed.split(", ")) await this.#delete(store, key);
      const args = /engenho (forget [^,;\n]+)/.exec(refusal)?.[1]?.replaceAll("'", "").split(" ");
      if (args === undefined) return;
      this.#acceptLosses(file, refusal);
      command = () => this.run(...args);
    }
    this.count("advised commands");
    const result = await command();
    assert.equal(result.status, 0, "the advised command has failed");
    assert.notInclude(result.output, "still refused");
  }

  #acceptLosses({ homes }: File, refusal: string): void {
    const losses = refusal.matchAll(/(gives up|adds all)[^,;\n]*? (vol:\w+)/g);
    for (const [, verb, address = ""] of losses) {
      const content = contentAt(address);
      const own = keys.filter((_, index) => homes[index % kinds.length] === address);
      const lost = Object.fromEntries(own.map((key) => [key, content[key]]));
      this.#possible.push(verb === "gives up" ? lost : content);
      this.#mayBeTorn = true;
    }
    this.#mayBeTorn ||= refusal.includes("--restore");
  }

  async #delete(address: string, key: string): Promise<void> {
    await using store = await open(address);
    await store.delete(entryOf(key, 0).ref);
  }

  async #write(handle: StoreBackend, choice: number): Promise<void> {
    const key = written[choice % written.length] ?? "";
    const value = choice % 4 === 0 ? undefined : ++this.#serial;
    const { ref, envelope } = entryOf(key, value);
    try {
      await (value === undefined ? handle.delete(ref) : handle.apply("native", envelope));
      this.trace.push(`${key} = ${value}`);
      this.#acknowledged[key] = value;
      this.count("acknowledged writes");
    } catch (error) {
      ignoreRefusal(error);
      const { code, outcome, reason } = BackendError.from(error);
      this.trace.push(`${key} = ${value}: ${reason}`);
      if (code === "not_found") this.#checkValue(key, undefined);
      if (outcome === "none") return;
      this.#possible.push({ [key]: value });
      this.count("fenced writes");
    }
  }

  async #read(handle: StoreBackend, choice: number): Promise<void> {
    const key = written[choice % written.length] ?? "";
    await handle.get(entryOf(key, 0).ref, "native").then(
      ({ body }) => this.#checkValue(key, valueOf(body)),
      (error) =>
        error.code === "not_found" ? this.#checkValue(key, undefined) : ignoreRefusal(error),
    );
  }

  #checkContent(content: Content): void {
    for (const key of keys) this.#checkValue(key, content[key]);
    const values = new Set(restored.map((key) => content[key]));
    assert(this.#mayBeTorn || values.size === 1, "half a restore is shown");
  }

  #checkValue(key: string, value: number | undefined): void {
    const possible = this.#possible.filter((one) => key in one).map((one) => one[key]);
    assert.include([this.#acknowledged[key], ...possible], value, key);
  }
}

function ignoreRefusal(error: unknown): undefined {
  if (!BackendError.is(error) || error.code === "internal") throw error;
}
