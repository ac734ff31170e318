/** Writes results into docs/benchmarks.md, between each suite's marker comments. */

import type { BenchReport, SuiteResult } from "./results.ts";
import { barsLine, markdownTable } from "./table.ts";

/** Replaces these suites' results in the document. Throws if a suite has no markers. */
export function withResults(document: string, report: BenchReport): string {
  return report.suites.reduce((written, suite) => withSuite(written, suite, report), document);
}

function withSuite(document: string, suite: SuiteResult, report: BenchReport): string {
  const begin = `<!-- results of ${suite.name}: written by \`npm run bench -- ${suite.name} --write\` -->`;
  const end = `<!-- end of ${suite.name} -->`;
  const from = document.indexOf(begin);
  const to = document.indexOf(end);
  if (from === -1 || to < from) {
    throw new Error(
      `docs/benchmarks.md has no markers for the results of ${suite.name}: add ${begin} and ${end}`,
    );
  }
  const section = [howMeasured(suite, report), "", ...markdownTable(suite)].join("\n");
  return `${document.slice(0, from + begin.length)}\n\n${section}\n\n${document.slice(to)}`;
}

function howMeasured(suite: SuiteResult, { date, machine, command }: BenchReport): string {
  const { cpu, cores, memoryGiB, os, node } = machine;
  const where = `${cpu}, ${cores} cores, ${memoryGiB} GiB, ${os}, Node ${node}`;
  return `${date.slice(0, 10)}, \`${command}\`: ${where}. ${barsLine([suite])}.`;
}
