/** `engenho diff`: what differs between two stores or snapshots. */

import { statSync } from "node:fs";
import { decodeSnapshot, type SnapshotEntry } from "@engenho/sdk";
import { isClusterFile } from "../cluster-file/read-cluster-file.ts";
import { type Command, exactly, Findings, type Terminal } from "../command.ts";
import { differences } from "../differences.ts";
import { openFor } from "../open-store.ts";
import { withProgress } from "../progress.ts";
import { at, readInput } from "../read-input.ts";
import { counted } from "../table-text.ts";
import { visible } from "../visible.ts";

export const diff: Command = {
  name: "diff",
  usage: "FROM TO",
  help: "compares two stores or snapshot files",
  options: {
    exact: { type: "boolean", help: "compares bytes: formats, comments, uids and times too" },
  },
  async run(values, options, terminal) {
    const [from = "", to = ""] = exactly(values, "FROM", "TO");
    const first = await entriesOf(from, terminal);
    const lines = differences(first, await entriesOf(to, terminal), options["exact"] === true);
    for (const line of lines) terminal.print(visible(line));
    if (lines.length > 0)
      throw new Findings(
        `${counted(lines.length, "difference")} (- only in ${from}, + only in ${to})`,
      );
    terminal.tell(`no differences in ${counted(first.length, "resource")}`);
  },
};

async function entriesOf(address: string, terminal: Terminal): Promise<readonly SnapshotEntry[]> {
  if (!isClusterFile(address) && statSync(address, { throwIfNoEntry: false })?.isFile() === true)
    return at(address, async () => decodeSnapshot(await readInput(address)));
  await using store = await openFor(terminal, address, "existing");
  return decodeSnapshot(await withProgress(terminal, `reading ${address}`, () => store.snapshot()));
}
