/** Formats results as tables for the terminal and for bench/results.md. */

import type { Spread } from "@engenho/sdk/internal";
import type { Bar } from "./bench-case.ts";
import type { CaseResult, Row, SuiteResult } from "./results.ts";

const headings = [
  "case",
  "operations",
  "implementation",
  "median",
  "min – max",
  "subject ÷ this",
  "target",
];

/** The indexes of the numeric columns, which are right-aligned. */
const right: ReadonlySet<number> = new Set([1, 3, 4, 5]);

/** A suite as aligned lines, headings first. */
export function terminalTable(suite: SuiteResult): readonly string[] {
  const rows = [headings, ...suite.cases.flatMap(rowsOfCase)];
  const widths = headings.map((_, column) =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0)),
  );
  return rows.map((row) =>
    row
      .map((cell, column) =>
        right.has(column) ? cell.padStart(widths[column] ?? 0) : cell.padEnd(widths[column] ?? 0),
      )
      .join("  ")
      .trimEnd(),
  );
}

/** A suite as a Markdown table, followed by the contestants' notes. */
export function markdownTable(suite: SuiteResult): readonly string[] {
  const lines = [headings, headings.map((_, column) => (right.has(column) ? "--:" : "---"))];
  const notes = new Map(
    suite.cases.flatMap(({ rows }) =>
      rows.flatMap(({ name, note }) => (note ? [[name, note]] : [])),
    ),
  );
  return [
    ...[...lines, ...suite.cases.flatMap(rowsOfCase)].map((row) => `| ${row.join(" | ")} |`),
    "",
    ...[...notes].map(([name, note]) => `- **${name}** ${note}.`),
  ];
}

/** Says how many targets were met. */
export function barsLine(suites: readonly SuiteResult[]): string {
  const targeted = suites.flatMap(({ cases }) => cases).filter(({ isMet }) => isMet !== null);
  if (targeted.length === 0) return "No targets";
  const met = targeted.filter(({ isMet }) => isMet === true).length;
  return `${met} of ${targeted.length} targets met`;
}

/**
 * The rows of a case. Its name is on the first row, and its target on the row that the target
 * refers to.
 */
function rowsOfCase(result: CaseResult): readonly string[][] {
  const targeted = result.rows.find(({ role }) => role === "floor") ?? result.rows[0];
  return result.rows.flatMap((row, index) => [
    [
      index === 0 ? result.name : "",
      index === 0 ? result.operations.toLocaleString("en-GB") : "",
      row.role === "subject" ? row.name : `${row.role}: ${row.name}`,
      `${figure(row.figure.median, result)} ${shortUnit(result)}`,
      range(row.figure, (value) => figure(value, result)),
      row.ratio === null ? "" : `${ratio(row.ratio.median)} (${range(row.ratio, ratio)})`,
      row === targeted && result.bar !== null
        ? `${barText(result.bar, row, result)} ${result.isMet === true ? "met" : "MISSED"}`
        : "",
    ],
    ...(row.heap === null || row.role === "floor"
      ? []
      : [
          [
            "",
            "",
            "  of which V8 heap and buffers",
            `${figure(row.heap.median, result)} MB`,
            range(row.heap, (value) => figure(value, result)),
            "",
            "",
          ],
        ]),
  ]);
}

function barText(bar: Bar, row: Row, result: CaseResult): string {
  const unit = row.role === "subject" ? ` ${shortUnit(result)}` : "";
  return "atLeast" in bar ? `≥ ${bar.atLeast}${unit}` : `≤ ${bar.atMost}${unit}`;
}

function shortUnit({ unit }: CaseResult): string {
  return unit === "bytes" ? "MB" : unit;
}

function figure(value: number, { measures, unit }: CaseResult): string {
  if (unit === "bytes") return (value / 1e6).toFixed(1);
  if (measures === "seconds")
    return value < (unit === "s" ? 0.1 : 1) ? value.toPrecision(2) : value.toFixed(1);
  return Math.round(value).toLocaleString("en-GB");
}

function ratio(value: number): string {
  return value >= 100 ? value.toFixed(0) : value >= 10 ? value.toFixed(1) : value.toFixed(2);
}

function range({ min, max }: Spread, text: (value: number) => string): string {
  return `${text(min)} – ${text(max)}`;
}
