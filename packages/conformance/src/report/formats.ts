/** The report formats and their files. */

import { renderBadge, renderBadgeEndpoint } from "./badge.ts";
import { renderHtml } from "./html/page.ts";
import { renderJUnit } from "./junit.ts";
import { renderMarkdown } from "./markdown.ts";
import type { Report } from "../verdict/report.ts";

/**
 * `html`: a standalone page. `markdown`: a summary. `junit`: for CI servers. `json`: all data.
 * `badge`: for a README.
 */
export type ReportFormat = "html" | "markdown" | "junit" | "json" | "badge";

/** All formats. The command points the user to the first one that it wrote. */
export const reportFormats: readonly ReportFormat[] = [
  "html",
  "markdown",
  "junit",
  "json",
  "badge",
];

/** The files of each format, by name. */
const renderers: Readonly<
  Record<ReportFormat, Readonly<Record<string, (report: Report) => string>>>
> = {
  html: { "conformance.html": renderHtml },
  markdown: { "conformance.md": renderMarkdown },
  junit: { "conformance.xml": renderJUnit },
  json: { "conformance.json": (report) => `${JSON.stringify(report, null, 2)}\n` },
  badge: { "badge.svg": renderBadge, "badge.json": renderBadgeEndpoint },
};

/**
 * Renders one format, as a map from file name to content. Equal reports give equal files.
 *
 * @example
 * const { "conformance.md": summary } = renderReport(report, "markdown");
 */
export function renderReport(
  report: Report,
  format: ReportFormat,
): Readonly<Record<string, string>> {
  const files = Object.entries(renderers[format]);
  return Object.fromEntries(files.map(([name, render]) => [name, render(report)]));
}
