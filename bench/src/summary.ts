/** Writes the figures of docs/benchmarks.md, from the tables in bench/results.md. */

import { type Headline, topics } from "./headlines.ts";

/** A line of a suite's table, as `markdownTable` writes it. */
interface Line {
  readonly caseName: string;
  readonly median: string;
  /** The median of "subject ÷ this". Empty on the subject's own line. */
  readonly ratio: string;
  readonly target: string;
}

/** Replaces the generated parts of the page. It throws if the results lack a case that it shows. */
export function withSummary(page: string, results: string): string {
  const written = withPart(page, "summary", summaryLines(results));
  return withPart(written, "restarts", restartLines(results));
}

function summaryLines(results: string): readonly string[] {
  const targets = linesOf(results).filter(({ target }) => / (met|MISSED)$/.test(target));
  const missed = targets.filter(isMissed);
  return [
    `${missed.length} of all ${targets.length} targets are missed. A bold ratio misses its target.`,
    "",
    "| Subject | Measure | Baseline | Ratio |",
    "| --- | --- | --- | --: |",
    ...topics.flatMap(({ subject, suite, rows }) =>
      rows.map((row, index) => {
        const link = index === 0 ? `[${subject}](../bench/results.md#${suite})` : "";
        return `| ${link} | ${row.measure} | ${row.baseline} | ${ratiosOf(results, suite, row)} |`;
      }),
    ),
  ];
}

function ratiosOf(results: string, suite: string, { cases }: Headline): string {
  const floors = cases.map((name) => caseOf(results, suite, name).other);
  return floors.map((floor) => (isMissed(floor) ? `**${floor.ratio}**` : floor.ratio)).join(", ");
}

function restartLines(results: string): readonly string[] {
  const rows = ["SIGTERM", "SIGKILL"].map((signal) => {
    const { subject, other } = caseOf(results, "etcd-face", `pause of writes after ${signal}`);
    return `| ${signal} | ${subject.median} | ${other.median} |`;
  });
  return ["| Signal | etcd face | Three etcd members |", "| --- | --: | --: |", ...rows];
}

/** Returns the subject's line, and that of the floor or else of the first peer. */
function caseOf(results: string, suite: string, name: string): { subject: Line; other: Line } {
  const table = results.split(`<!-- results of ${suite}:`)[1]?.split("<!-- end of ")[0] ?? "";
  const [subject, ...others] = linesOf(table).filter(({ caseName }) => caseName === name);
  const other = others.find(({ ratio }) => ratio !== "");
  if (subject !== undefined && other !== undefined) return { subject, other };
  throw new Error(
    `bench/results.md has no ratio for "${name}" of ${suite}: run that suite with --write, or correct bench/src/headlines.ts`,
  );
}

function linesOf(markdown: string): readonly Line[] {
  const lines: Line[] = [];
  for (const text of markdown.split("\n").filter((line) => line.startsWith("|"))) {
    const cells = text.split("|").map((cell) => cell.trim());
    const [, name, , , median = "", , ratios = "", target = ""] = cells;
    // Only a case's first line has its name.
    const caseName = name || (lines.at(-1)?.caseName ?? "");
    lines.push({ caseName, median, ratio: ratios.split(" ")[0] ?? "", target });
  }
  return lines;
}

function isMissed({ target }: Line): boolean {
  return target.endsWith("MISSED");
}

function withPart(page: string, name: string, lines: readonly string[]): string {
  const [begin, end] = [`<!-- generated: ${name} -->`, "<!-- end -->"];
  const from = page.indexOf(begin);
  const to = page.indexOf(end, from);
  if (from === -1 || to === -1)
    throw new Error(`docs/benchmarks.md lacks the line ${begin} or ${end}: put it back`);
  return [page.slice(0, from) + begin, "", ...lines, "", page.slice(to)].join("\n");
}
