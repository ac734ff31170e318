/** `engenho watch`: shows resources and then streams their changes. */

import { BackendError } from "@engenho/sdk";
import { connect } from "../open/client.ts";
import { addressOf, type Command, storeOption, textOption, UsageError } from "../command.ts";
import { type KindEvent, nameOf } from "../kinds/kind.ts";
import { selectForReading } from "../kinds/select-for-reading.ts";
import { queryOptions, type Selected } from "../kinds/select-objects.ts";
import { alignedRow, type Table, tableCells } from "../terminal/table-text.ts";
import { visible } from "../terminal/visible.ts";

export const watch: Command = {
  name: "watch",
  usage: "KIND [NAME]",
  help: "show resources and then their changes, until Ctrl-C",
  options: {
    ...queryOptions,
    output: {
      type: "string",
      short: "o",
      value: "FORMAT",
      choices: ["wide", "name", "json"],
      help: "default: a table",
    },
    store: storeOption,
  },
  async run(values, options, terminal) {
    const address = addressOf(options, terminal);
    await using client = await connect(terminal, address, "read");
    const [selected, ...others] = await selectForReading(values, options, client, terminal);
    if (selected === undefined || others.length > 0)
      throw new UsageError("expected one kind and at most one name");
    if (!client.seesExternalWrites) {
      const reason = `${address} cannot change while this command has it open: serve it, and use the server's URL as --store`;
      throw new BackendError("unsupported", reason);
    }
    const stop = new AbortController();
    void terminal.untilInterrupted().then(() => stop.abort());
    const format = textOption(options, "output");
    const linesOf = printerOf(selected, format);
    const onWarning = (reason: string): void => terminal.log(visible(`warning: ${reason}`));
    for await (const event of selected.kind.watch(
      { ...selected.query, onWarning },
      format === "json" ? "object" : "table",
      stop.signal,
    )) {
      for (const line of linesOf(event)) terminal.print(line);
      // Otherwise the lines for a stalled pipe would pile up without limit.
      await terminal.drained?.(stop.signal);
    }
    if (!stop.signal.aborted) throw new BackendError("unavailable", `${address} closed the watch`);
  },
};

/** The width of future rows is unknown, so columns start with spare room and never shrink. */
function printerOf(
  { kind, query }: Selected,
  format: string | undefined,
): (event: KindEvent) => readonly string[] {
  const show = {
    isWide: format === "wide",
    hasNamespaces: query.allNamespaces === true && kind.isNamespaced,
    prefix: "",
  };
  let widths: readonly number[] = [];
  return ({ type, object, text }) => {
    if (format === "json") return [visible(text)];
    if (type === "RESET") return [type];
    if (type === "ERROR")
      throw new BackendError("unavailable", (object as { message: string }).message);
    const table = object as Table;
    if (format === "name")
      return table.rows.map((row) => visible(`${type} ${nameOf(kind, row.object.metadata.name)}`));
    const [headings = [], cells = []] = tableCells(table, show);
    const row = [type, ...cells];
    const rows = widths.length === 0 ? [["EVENT", ...headings], row] : [row];
    widths = row.map((_, column) =>
      Math.max(widths[column] ?? "MODIFIED".length, ...rows.map((one) => one[column]?.length ?? 0)),
    );
    return rows.map((one) => alignedRow(one, widths));
  };
}
