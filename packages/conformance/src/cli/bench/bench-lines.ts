/** Formats the result of a benchmark for the terminal. */

import type { BenchReport, SubjectResult } from "../../bench/bench-report.ts";
import type { Growth } from "../../bench/growth.ts";
import { type Measure, type MeasureName, measureNames, measures } from "../../bench/measures.ts";
import { align } from "../align.ts";
import type { Paint } from "../paint.ts";

/** One table for each subject, because addresses are too long to be headings of columns. */
export function benchLines(report: BenchReport, paint: Paint): string[] {
  const baseline = report.subjects.find(({ isBaseline }) => isBaseline);
  const shown = report.subjects.filter((each) => each !== baseline || each.problems.length > 0);
  const { cpu, cores, os } = report.machine;
  return [
    ...shown.flatMap((subject) => [
      "",
      `${paint.bold(subject.name)} (durability: ${subject.durability})`,
      ...table(subject, subject === baseline ? undefined : baseline, paint),
      ...subject.growth.map((growth) => paint.yellow(growthLine(growth, report.resources))),
      ...subject.problems.map((problem) => `${paint.red("failed:")} ${problem}`),
    ]),
    "",
    paint.dim(`Medians, with manifests of up to 1 kB, on ${cores} × ${cpu}, ${os}.`),
    paint.dim("Memory leaves out other processes, such as a server or a driver program."),
  ];
}

function table(
  subject: SubjectResult,
  baseline: SubjectResult | undefined,
  paint: Paint,
): string[] {
  const largest = subject.sizes.at(-1);
  if (largest === undefined) return [];
  const other = baseline?.sizes.find(({ resources }) => resources === largest.resources);
  const heading = ["resources", ...subject.sizes.map(({ resources }) => count(resources)), ""];
  if (other !== undefined) heading.push(`${baseline?.name}, ${count(other.resources)}`);
  const row = (name: MeasureName): string[] => {
    const { label, unit } = measures[name];
    const isMarked = subject.growth.some(({ measure }) => measure === name);
    return [
      label,
      ...subject.sizes.map(({ figures }) => figure(figures[name]?.median, unit)),
      isMarked ? paint.yellow("!") : "",
      ...(other === undefined ? [] : [figure(other.figures[name]?.median, unit)]),
    ];
  };
  const rows = [heading.map((cell) => cell && paint.dim(cell)), ...measureNames.map(row)];
  return align(rows, [1, 2, 3, 4]).map((line) => `  ${line}`);
}

function growthLine({ measure, factor, expected }: Growth, sizes: readonly number[]): string {
  const job =
    expected === 1 ? "its job stays the same" : `its job grows ${rounded(expected)} times`;
  const range = sizes.map(count).join(" to ");
  return `! ${measures[measure].label}: the cost grows ${rounded(factor)} times from ${range} resources, but ${job}`;
}

function figure(value: number | undefined, unit: Measure["unit"]): string {
  if (value === undefined) return "-";
  if (unit === "per second") return `${rounded(value)}/s`;
  if (unit === "bytes") return `${(value / 1e6).toFixed(1)} MB`;
  return value < 1 ? `${rounded(value * 1000)} ms` : `${rounded(value)} s`;
}

/** A third digit would only be noise. */
function rounded(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 2 });
}

export function count(value: number): string {
  return value.toLocaleString("en");
}
