/** Writes results into bench/results.md, between each suite's marker comments. */

import type { BenchReport, SuiteResult } from "./results.ts";
import { barsLine, markdownTable } from "./table.ts";

/** Replaces these suites' results in the document. A new suite gets a section at the end. */
export function withResults(document: string, report: BenchReport): string {
  return report.suites.reduce((written, suite) => withSuite(written, suite, report), document);
}

function withSuite(document: string, suite: SuiteResult, report: BenchReport): string {
  const begin = `<!-- results of ${suite.name}: written by \`npm run bench -- ${suite.name} --write\` -->`;
  const end = `<!-- end of ${suite.name} -->`;
  const section = [begin, "", howMeasured(suite, report), "", ...markdownTable(suite), ""].join(
    "\n",
  );
  const from = document.indexOf(begin);
  if (from === -1) return `${document}\n## ${suite.name}\n\n${section}\n${end}\n`;
  const to = document.indexOf(end, from);
  if (to === -1) throw new Error(`bench/results.md lacks the line ${end}: add it after the table`);
  return `${document.slice(0, from)}${section}\n${document.slice(to)}`;
}

function howMeasured(suite: SuiteResult, { date, machine, command }: BenchReport): string {
  const { cpu, cores, memoryGiB, os, node } = machine;
  const where = `${cpu}, ${cores} cores, ${memoryGiB} GiB, ${os}, Node ${node}`;
  return `${date.slice(0, 10)}, \`${command}\`: ${where}. ${barsLine([suite])}.`;
}
