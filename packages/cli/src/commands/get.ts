/** `engenho get`: shows what is in a store, as kubectl does. */

import { readJson, writeJson, writeYaml } from "@engenho/sdk";
import { connect } from "../client.ts";
import { addressOf, type Command, storeOption, textOption } from "../command.ts";
import { nameOf } from "../kinds/kind.ts";
import { queryOptions, type Selected, selectObjects } from "../select-objects.ts";
import { alignedRows, tableCells } from "../table-text.ts";
import { visible } from "../visible.ts";

const choices = ["wide", "yaml", "json", "hcl", "name"];

export const get: Command = {
  name: "get",
  usage: "KIND [NAME...]",
  help: "shows resources: pods, deploy/web, pods,services, all",
  options: {
    ...queryOptions,
    output: { type: "string", short: "o", value: "FORMAT", choices, help: "default: a table" },
    store: storeOption,
  },
  async run(values, options, terminal) {
    const format = textOption(options, "output");
    await using client = await connect(terminal, addressOf(options, terminal), "existing");
    const selected = selectObjects(values, options, await client.kinds());
    const lines =
      format === "yaml" || format === "json" || format === "hcl"
        ? [await documentOf(selected, format)]
        : await tablesOf(selected, format);
    for (const line of lines) terminal.print(line);
    if (lines.length > 0) return;
    const namespace = textOption(options, "namespace") ?? "default";
    terminal.tell(
      `No resources found${options["all-namespaces"] ? "" : ` in ${namespace} namespace`}.`,
    );
  },
};

/** One object as it is, several as a list. */
async function documentOf(
  selected: readonly Selected[],
  format: "yaml" | "json" | "hcl",
): Promise<string> {
  const texts = await Promise.all(
    selected.map(({ kind, query }) => kind.text(query, format === "hcl" ? "hcl" : "json")),
  );
  if (format === "hcl") return texts.join("\n").trimEnd();
  const encoder = new TextEncoder();
  const values = texts.map((text) => readJson(encoder.encode(text)));
  const lists = selected.map(({ query }) => query.name === undefined);
  const [only = null] = values;
  const value = inOrder(values.length === 1 && lists[0] === false ? only : listOf(values, lists));
  const bytes = format === "yaml" ? writeYaml(value) : writeJson(value);
  return new TextDecoder().decode(bytes).trimEnd();
}

type ManifestValue = ReturnType<typeof readJson>;

/** Fields by name, without those that say which program has written which. */
function inOrder(value: ManifestValue, field?: string): ManifestValue {
  if (Array.isArray(value)) return value.map((item) => inOrder(item));
  if (!(value instanceof Map)) return value;
  const fields = [...(value as ReadonlyMap<string, ManifestValue>)]
    .filter(([name]) => field !== "metadata" || name !== "managedFields")
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
  return new Map(fields.map(([name, child]) => [name, inOrder(child, name)]));
}

/** Lists name their kind once; their items have it each here. */
function listOf(values: readonly ManifestValue[], lists: readonly boolean[]): ManifestValue {
  const items = values.flatMap((value, index) => {
    if (lists[index] !== true || !(value instanceof Map)) return [value];
    return (value.get("items") ?? []) as readonly ManifestValue[];
  });
  return new Map<string, ManifestValue>([
    ["apiVersion", "v1"],
    ["items", items],
    ["kind", "List"],
  ]);
}

async function tablesOf(
  selected: readonly Selected[],
  format: string | undefined,
): Promise<readonly string[]> {
  const groups = Map.groupBy(selected, ({ kind }) => kind);
  const blocks: (readonly string[])[] = [];
  for (const [kind, members] of groups) {
    const tables = await Promise.all(members.map(({ query }) => kind.table(query)));
    const rows = tables.flatMap((table) => table.rows);
    const columnDefinitions = tables[0]?.columnDefinitions ?? [];
    const show = {
      isWide: format === "wide",
      hasNamespaces: kind.isNamespaced && members.some(({ query }) => query.allNamespaces),
      prefix: groups.size === 1 ? "" : nameOf(kind, ""),
    };
    blocks.push(
      format === "name"
        ? rows.map(({ object }) => visible(nameOf(kind, object.metadata.name)))
        : alignedRows(tableCells({ columnDefinitions, rows }, show)),
    );
  }
  const full = blocks.filter((lines) => lines.length > 0);
  const gap = format === "name" ? [] : [""];
  return full.flatMap((lines, index) => (index === 0 ? lines : [...gap, ...lines]));
}
