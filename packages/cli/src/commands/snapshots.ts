/** `engenho snapshot`, `restore` and `copy`: everything of a store at once. */

import { writeFile } from "node:fs/promises";
import { BackendError, decodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { type Command, exactly, type Option, type Options, type Terminal } from "../command.ts";
import { openFor } from "../open-store.ts";
import { withProgress } from "../progress.ts";
import { at, readInput } from "../read-input.ts";
import { counted } from "../table-text.ts";

interface Content {
  readonly bytes: Uint8Array;
  /** `3 resources` */
  readonly size: string;
}

const replace: Option = {
  type: "boolean",
  help: "even if the store has resources: they are gone then",
};

export const snapshot: Command = {
  name: "snapshot",
  usage: "ADDRESS FILE",
  help: "writes everything into a file, which any store can restore",
  options: {},
  async run(values, _, terminal) {
    const [address = "", file = ""] = exactly(values, "ADDRESS", "FILE");
    const { bytes, size } = await snapshotOf(address, terminal);
    // Not over another file: it may be the only snapshot that there is.
    await writeFile(file, bytes, { flag: "wx", mode: 0o600 }).catch(
      (error: NodeJS.ErrnoException) => {
        if (error.code !== "EEXIST") throw error;
        throw new BackendError("conflict", `${file} is there already: take another name`);
      },
    );
    terminal.tell(`${size} in ${file}`);
  },
};

export const restore: Command = {
  name: "restore",
  usage: "ADDRESS FILE",
  help: "fills a store with what a snapshot has",
  options: { replace },
  async run(values, options, terminal) {
    const [address = "", file = ""] = exactly(values, "ADDRESS", "FILE");
    const bytes = await readInput(file);
    // Before the store is opened, so that a wrong file creates no directory.
    const { length } = await at(file, () => decodeSnapshot(bytes));
    await fill(address, { bytes, size: counted(length, "resource") }, options, terminal);
  },
};

export const copy: Command = {
  name: "copy",
  usage: "FROM TO",
  help: "fills a store with what another one has",
  options: { replace },
  async run(values, options, terminal) {
    const [from = "", to = ""] = exactly(values, "FROM", "TO");
    const content = await snapshotOf(from, terminal);
    await fill(to, content, options, terminal);
  },
};

/**
 * Everything of a store, which is closed behind it, so that one can be copied onto itself.
 *
 * @throws BackendError `not_found` for an empty one: a mistyped etcd prefix looks like that, and would empty what is filled with it.
 */
async function snapshotOf(address: string, terminal: Terminal): Promise<Content> {
  await using store = await openFor(terminal, address, "existing");
  if (store.resourceCount() === 0) {
    throw new BackendError("not_found", `${address} has no resources: is it another store?`);
  }
  const bytes = await withProgress(terminal, `reading ${address}`, () => store.snapshot());
  return { bytes, size: count(store) };
}

async function fill(
  address: string,
  { bytes, size }: Content,
  options: Options,
  terminal: Terminal,
): Promise<void> {
  await using store = await openFor(terminal, address, "create");
  const { resources, damaged } = store.diagnostics().counts;
  if (resources + damaged > 0 && options["replace"] !== true) {
    const reason = `${address} has ${counted(resources + damaged, "resource")}, which would be gone: say --replace if they may be`;
    throw new BackendError("conflict", reason);
  }
  await withProgress(terminal, `writing ${size} to ${address}`, () => store.restore(bytes));
  terminal.tell(`${count(store)} in ${address}`);
}

function count(store: StoreBackend): string {
  return counted(store.resourceCount(), "resource");
}
