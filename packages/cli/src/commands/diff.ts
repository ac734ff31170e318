/** `engenho diff`: compares two stores or snapshots. */

import { withoutRecord } from "@engenho/faces/internal";
import { decodeSnapshot, type SnapshotFacts } from "@engenho/sdk";
import { isInScope } from "@engenho/sdk/internal";
import { isClusterFile } from "../cluster-file/read-cluster-file.ts";
import { type Command, exactly, Findings, type Terminal } from "../command.ts";
import { type Content, type Difference, differences, summaryOf } from "../stores/differences.ts";
import { isFile } from "../files/find-files.ts";
import { openReader } from "../open/open-reader.ts";
import { warnOfDrift } from "../open/open-store.ts";
import { snapshotOf } from "../stores/store-reader.ts";
import { withProgress } from "../terminal/progress.ts";
import { describeScope } from "../restore/describe-scope.ts";
import { hashProblem, intactEntries, readSnapshotFile } from "../restore/read-snapshot-file.ts";
import { counted } from "../terminal/table-text.ts";
import { visible } from "../terminal/visible.ts";

const signs: Readonly<Record<Difference["type"], string>> = {
  removed: "-",
  added: "+",
  changed: "~",
};

export const diff: Command = {
  name: "diff",
  usage: "FROM TO",
  help: "compare two stores or snapshot files",
  options: {
    exact: { type: "boolean", help: "also compare formats, comments, uids and timestamps" },
  },
  async run(values, options, terminal) {
    const [from = "", to = ""] = exactly(values, "FROM", "TO");
    const first = await sideOf(from, terminal);
    const second = await sideOf(to, terminal);
    const all = differences(first, second, { exact: options["exact"] === true });
    // A side that could not look there does not lack the resource.
    const blindSide = ({ type, ref }: Difference): Side | undefined => {
      const lacking = { added: first, removed: second, changed: undefined }[type];
      return lacking && !isInScope(lacking.facts.scope, ref) ? lacking : undefined;
    };
    const byBlindSide = Map.groupBy(all, blindSide);
    const found = byBlindSide.get(undefined) ?? [];
    for (const one of found) terminal.print(visible(`${signs[one.type]} ${summaryOf(one)}`));
    const findings = [first, second].flatMap((side) => {
      const count = byBlindSide.get(side)?.length;
      if (count === undefined) return [];
      const reason = `${side.address} covers only ${describeScope(side.facts.scope ?? [])}`;
      return visible(`${counted(count, "resource")} not compared, because ${reason}`);
    });
    if (found.length > 0)
      findings.unshift(
        `${counted(found.length, "difference")} (- only in ${from}, + only in ${to})`,
      );
    if (findings.length > 0) throw new Findings(findings.join("; "));
    if (first.isDamaged || second.isDamaged)
      throw new Findings("what could be read is equal, but a file is damaged");
    terminal.log(`no differences in ${counted(withoutRecord(first.entries).length, "resource")}`);
  },
};

interface Side extends Content {
  readonly address: string;
  readonly facts: SnapshotFacts;
  readonly isDamaged: boolean;
}

async function sideOf(address: string, terminal: Terminal): Promise<Side> {
  if (address === "-" || (!isClusterFile(address) && isFile(address))) {
    const { entries, facts, hash } = await readSnapshotFile(address, { keepsNotes: true });
    if (hash !== "differs") return { address, entries, facts, isDamaged: false };
    // A comparison is how a user finds the damage, so the file is not refused.
    terminal.log(visible(`warning: ${hashProblem(address)}`));
    return { address, entries: intactEntries(entries, terminal), facts, isDamaged: true };
  }
  await using store = await openReader(terminal, address);
  warnOfDrift(terminal, store);
  const { bytes, facts } = await withProgress(terminal, `reading ${address}`, () =>
    snapshotOf(store, address),
  );
  return { address, store, entries: decodeSnapshot(bytes), facts, isDamaged: false };
}
