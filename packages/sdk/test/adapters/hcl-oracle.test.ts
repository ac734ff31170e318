/**
 * Uses HashiCorp's parser, compiled to WebAssembly, as an oracle. It must reject every syntax error
 * that we reject, and agree on the label, id and namespace of every job that we both read.
 */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "@cdktf/hcl2json";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { nomadHcl } from "../../src/adapters/index.ts";
import { BackendError, type ResourceRef } from "../../src/contract/index.ts";
import { arbitraryJob } from "./arbitrary-jobs.ts";
import { encode } from "./arbitrary-values.ts";

const runs = process.env["SOAK"] === "true" ? 1_000 : 200;

/** A parser's verdict on a source: the job's reference, or the kind of its error. */
type Reading = ResourceRef | "syntax" | "content" | "heredoc";

function ours(source: string): Reading {
  try {
    return nomadHcl.reference(encode(source));
  } catch (error) {
    if (!BackendError.is(error, "invalid_manifest")) throw error;
    if (error.field === undefined) return "syntax";
    const line = source.split("\n")[Number(/line (\d+)/.exec(error.message)?.[1]) - 1];
    return error.field !== "job" && /<<-?[\w-]+\r?$/.test(line ?? "") ? "heredoc" : "content";
  }
}

/** The oracle keeps `$${` in values as it is written, and expressions as templates. */
async function theirs(source: string): Promise<Reading | "unconvertible"> {
  const file = await parse("job.hcl", source).catch((error: unknown) => {
    if (String(error).includes("parse config:")) return "syntax" as const;
    // Blocks of one type with different numbers of labels are valid syntax, but cannot be converted
    // to JSON.
    if (String(error).includes("convert block:")) return "unconvertible" as const;
    throw error;
  });
  if (typeof file === "string") return file;
  const jobs: [label: string, bodies: unknown][] = Object.entries(file["job"] ?? {});
  const [[label, bodies] = ["", undefined]] = jobs;
  if (jobs.length !== 1 || label === "" || !Array.isArray(bodies) || bodies.length !== 1)
    return "content";
  const { id = null, namespace = null } = bodies[0] as Record<string, unknown>;
  const addresses = [id, namespace].map((value) => (value === null ? null : literal(value)));
  if (addresses.includes(undefined) || addresses[0] === "") return "content";
  const [name, place] = addresses;
  return { kind: "Job", name: name ?? label, ...(place ? { namespace: place } : {}) };
}

function literal(value: unknown): string | undefined {
  if (typeof value !== "string" || /(?<![$%])[$%]\{/.test(value)) return undefined;
  return value.replaceAll("$${", "${").replaceAll("%%{", "%{");
}

test("both parsers read the expected reference from generated jobs", async () => {
  await fc.assert(
    fc.property(arbitraryJob, async ({ source, ref }) => {
      expect(ours(source)).toEqual(ref);
      expect(await theirs(source)).toEqual(ref);
    }),
    { numRuns: runs },
  );
});

test("a heredoc as the namespace is refused, although the oracle reads it", async () => {
  const source = 'job "web" {\n  namespace = <<-EOT\n  shop\n  EOT\n}\n';
  expect(ours(source)).toBe("heredoc");
  expect(await theirs(source)).toEqual({ kind: "Job", name: "web", namespace: "shop\n" });
});

test("blocks with and without labels are read, although the oracle cannot show them", async () => {
  const source = 'job "web" {\n  x "a" {}\n  x {}\n}\n';
  expect(ours(source)).toEqual({ kind: "Job", name: "web" });
  expect(await theirs(source)).toBe("unconvertible");
});

const pieces = fc.constantFrom(
  '"',
  "${",
  "%{",
  "}",
  "{",
  "~}",
  "$",
  "%",
  "\\",
  "\n",
  "\r",
  "<<E\n",
  "E\n",
  "EOT\n",
  "#",
  "//",
  "/*",
  "*/",
  "(",
  ")",
  "[",
  "]",
  "=",
  ",",
  ":",
  "?",
  "'",
  ";",
  "é",
  "1",
  " ",
  'namespace = "x"\n',
  'id = "y"\n',
  'job "z" {\n',
  "x = 1\n",
  "x { y = 1 }\n",
);
const change = fc.tuple(fc.nat(), fc.nat(3), fc.oneof(fc.constant(""), pieces));

test("mutated jobs are read identically, or rejected by the oracle", async () => {
  const tally = { agreed: 0, refused: 0, lenient: 0 };
  await fc.assert(
    fc.property(
      arbitraryJob,
      fc.array(change, { minLength: 1, maxLength: 3 }),
      async (job, changes) => {
        let source = job.source;
        for (const [position, length, piece] of changes) {
          const at = position % (source.length + 1);
          source = (source.slice(0, at) + piece + source.slice(at + length)).toWellFormed();
        }
        const [mine, oracle] = [ours(source), await theirs(source)];
        // We refuse a heredoc as the id or namespace, and the oracle shows it like a string.
        if (mine === "heredoc") return;
        if (oracle === "unconvertible" && mine !== "syntax") return;
        tally[oracle !== "syntax" ? "agreed" : mine === "syntax" ? "refused" : "lenient"]++;
        // We may accept what the oracle rejects, because we do not parse expressions.
        expect(oracle === "syntax" ? "syntax" : mine).toEqual(oracle);
      },
    ),
    { numRuns: 2 * runs },
  );
  expect(tally.agreed).toBeGreaterThan(runs / 20);
  expect(tally.refused).toBeGreaterThan(runs / 5);
});

describe("the example jobs", () => {
  const directory = join(import.meta.dirname, "../../../../examples/manifests");
  test.each(readdirSync(directory).filter((name) => name.endsWith(".hcl")))("%s", async (name) => {
    const source = readFileSync(join(directory, name), "utf8");
    expect(ours(source)).toMatchObject({ kind: "Job" });
    expect(ours(source)).toEqual(await theirs(source));
  });
});
