/** Sorts a job file in HCL into its tokens, its variables and locals, and the rest. */

import { HclText, walkHcl } from "@engenho/sdk/internal";
import type { TextEdit } from "./text-edit.ts";

/** Some of the arguments of a file. */
interface Section {
  /** The variables and locals that they use, as `var.name` and `local.name`. */
  readonly uses: string[];
  /** The edits after which they hold an empty string, and are still valid. */
  readonly blanking: TextEdit[];
}

/** The sections of a file. */
export interface HclOutline {
  /** The job's `vault_token` and `consul_token`. */
  readonly tokens: Section;
  /** By the name under which they are used. */
  readonly definitions: ReadonlyMap<string, Section>;
  readonly rest: Section;
}

/** `var.name` or `var["name"]`, and the same for `local`. */
const reference = /(var|local)\s*(?:\.\s*|\[\s*")([\p{ID_Continue}-]+)/uy;

/** An empty default may not fit a variable's own type. */
const blankVariable: ReadonlyMap<string, string> = new Map([
  ["default", '""'],
  ["type", "string"],
]);

/** @throws BackendError `invalid_manifest` for invalid HCL. */
export function outlineOf(payload: Uint8Array): HclOutline {
  const text = new HclText(payload);
  const tokens = newSection();
  const rest = newSection();
  const definitions = new Map<string, Section>();
  const definition = (name: string): Section => definitions.getOrInsertComputed(name, newSection);
  let outer = { type: "", label: "" };
  let innerStart = 0;
  let argument: { section: Section; start: number; blank: string | undefined };
  walkHcl(text, {
    block(type, [label = ""], depth, at) {
      if (depth === 0) outer = { type, label };
      else if (depth === 1) innerStart = at;
    },
    endBlock(depth, end) {
      // An empty default may fail the variable's `validation`, its only kind of block.
      if (depth === 1 && outer.type === "variable")
        definition(`var.${outer.label}`).blanking.push({ start: innerStart, end, text: "" });
    },
    argument(name, depth, start, read) {
      argument = { section: rest, start, blank: undefined };
      if (depth > 0 && outer.type === "variable") {
        const blank = depth === 1 ? blankVariable.get(name) : undefined;
        argument = { section: definition(`var.${outer.label}`), start, blank };
      } else if (depth === 1 && (outer.type === "variables" || outer.type === "locals")) {
        const prefix = outer.type === "locals" ? "local" : "var";
        argument = { section: definition(`${prefix}.${name}`), start, blank: '""' };
      } else if (depth === 1 && outer.type === "job" && isToken(name) && read() !== null) {
        argument = { section: tokens, start, blank: '""' };
      }
    },
    token(at) {
      reference.lastIndex = at;
      const [, prefix, name] = reference.exec(text.source) ?? [];
      if (name !== undefined) argument.section.uses.push(`${prefix}.${name}`);
    },
    endArgument(end) {
      const { section, start, blank } = argument;
      if (blank !== undefined) section.blanking.push({ start, end, text: blank });
    },
  });
  return { tokens, definitions, rest };
}

function newSection(): Section {
  return { uses: [], blanking: [] };
}

function isToken(argument: string): boolean {
  return argument === "vault_token" || argument === "consul_token";
}
