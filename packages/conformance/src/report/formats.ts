/** Renders the files of each report format. */

import { renderBadge, renderBadgeEndpoint } from "./badge.ts";
import { renderHtml } from "./html/page.ts";
import { renderJUnit } from "./junit.ts";
import { renderMarkdown } from "./markdown.ts";
import type { Report } from "../verdict/report.ts";
import { withVerdict } from "../verdict/verdict.ts";
import { abridge, extents } from "./abridge.ts";
import { filesOf, type ReportFile, type ReportFormat } from "./report-files.ts";

const renderers: Readonly<Record<ReportFile, (report: Report) => string>> = {
  "conformance.html": renderHtml,
  "conformance.md": renderMarkdown,
  "conformance.xml": renderJUnit,
  "conformance.json": (report) => `${JSON.stringify(withVerdict(report), null, 2)}\n`,
  "badge.svg": renderBadge,
  "badge.json": renderBadgeEndpoint,
};

/** GitHub drops a larger job summary. */
const largestFile = 2 ** 20;

/**
 * Renders one format, as a map from file name to content. Equal reports give equal files. A file
 * that would reach 1 MiB has traces only for the first causes.
 *
 * @example
 * const { "conformance.md": summary } = renderReport(report, "markdown");
 */
export function renderReport(
  report: Report,
  format: ReportFormat,
): Readonly<Record<string, string>> {
  const names = filesOf([format]);
  if (names.length === 0) throw new TypeError(`${format} is not a report format`);
  return Object.fromEntries(names.map((name) => [name, renderFile(report, name)]));
}

export function renderFile(report: Report, name: ReportFile): string {
  const render = renderers[name];
  let text = render(report);
  for (const extent of extents)
    if (Buffer.byteLength(text) >= largestFile) text = render(abridge(report, extent));
  return text;
}
