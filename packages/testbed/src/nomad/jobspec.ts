/** Reads job files as `/v1/jobs/parse` does, with HashiCorp's own HCL parser: expressions stay as they stand. */

import { createRequire } from "node:module";
import type { Job, TaskGroup } from "./job.ts";

const require = createRequire(import.meta.url);

/** Its own types would have every file of the repository know a browser's globals. */
type Parse = (fileName: string, text: string) => Promise<Readonly<Record<string, unknown>>>;

/** Loaded when it is first needed: it compiles a Go program, which would cost every user of the testbed half a second. */
const parse: Parse = (fileName, text) =>
  (require("@cdktf/hcl2json") as { readonly parse: Parse }).parse(fileName, text);

/** A block's content: nested blocks are lists, those with labels by label. */
type Block = Readonly<Record<string, unknown>>;

/** The arguments that are mapped. */
type JobBlock = Block & {
  readonly id?: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly type?: string;
  readonly datacenters?: readonly string[];
};

/** A refusal is an error with the parser's own sentence. */
export class JobspecError extends Error {}

/**
 * The job as the API has it. What is not mapped here stays under `Unmapped`, so that every change of the file but for comments
 * and blanks is a change of the job.
 *
 * @throws JobspecError
 */
export async function parseJobspec(text: string, keepsUi: boolean): Promise<Job> {
  const file = await parse("input.hcl", text).catch((cause: Error) => {
    throw new JobspecError(cause.message.replace("parse config: ", ""));
  });
  const jobs = Object.entries((file["job"] ?? {}) as Record<string, readonly Block[]>);
  const [found] = jobs;
  if (found === undefined || jobs.length > 1 || found[1].length > 1)
    throw new JobspecError("'job' block not found, or more than one");
  const [label, [block = {}]] = found;
  const {
    id,
    name,
    namespace,
    type,
    meta,
    ui,
    group = {},
    datacenters,
    ...others
  } = block as JobBlock;
  if (ui !== undefined && !keepsUi)
    throw new JobspecError(
      'input.hcl: Unsupported block type; Blocks of type "ui" are not expected here.',
    );
  const ID = id ?? label;
  return {
    ID,
    // The name defaults to the ID (TestJobs_Parse of the client module).
    Name: name ?? ID,
    Namespace: namespace ?? null,
    Type: type ?? null,
    Datacenters: datacenters ?? null,
    Meta: mapOf(meta),
    ...(ui !== undefined && { UI: uiOf(firstOf(ui)) }),
    TaskGroups: Object.entries(group as Record<string, readonly Block[]>).map(groupOf),
    ...((Object.keys(others).length > 0 || file["variable"] !== undefined) && {
      Unmapped: { ...others, variable: file["variable"] },
    }),
  };
}

function groupOf([Name, [block = {}]]: [string, readonly Block[]]): TaskGroup {
  const { count, task = {}, ...others } = block;
  const tasks = Object.entries(task as Record<string, readonly Block[]>);
  return {
    Name,
    Count: typeof count === "number" ? count : 1,
    Tasks: tasks.map(([name, [each = {}]]) => {
      const { driver, config, ...rest } = each;
      return { Name: name, Driver: driver, Config: firstOf(config), Unmapped: rest };
    }),
    Unmapped: others,
  };
}

function uiOf({ description = "", link = [] }: Block): Job["UI"] {
  const links = (link as readonly Block[]).map(({ label, url }) => ({
    Label: String(label),
    URL: String(url),
  }));
  return { Description: String(description), Links: links };
}

/** `meta` is a block or an argument. */
function mapOf(meta: unknown): Record<string, string> | null {
  if (meta === undefined) return null;
  const entries = Object.entries(firstOf(meta));
  return Object.fromEntries(entries.map(([key, value]) => [key, String(value)]));
}

function firstOf(blocks: unknown): Block {
  return (Array.isArray(blocks) ? blocks[0] : blocks) ?? {};
}
