/** Renders a conformance badge, as an SVG and as a shields.io endpoint. */

import { markup } from "./markup.ts";
import type { Report } from "../verdict/report.ts";
import { isPartialRun, verdictOf } from "./wording.ts";
import { smallRunName } from "./run-size.ts";

/** What a badge says, and its colour for shields.io. */
interface Badge {
  readonly message: string;
  readonly color: "brightgreen" | "yellow" | "red";
}

const label = "conformance";

/**
 * Darker than the shields.io colours of the same names, for a contrast of at least 4.5 with white.
 */
const fills: Readonly<Record<Badge["color"], string>> = {
  brightgreen: "#1a7f37",
  yellow: "#8a6100",
  red: "#c62828",
};

/** `badge.svg`. */
export function renderBadge(report: Report): string {
  const { message, color } = badgeOf(report);
  const left = textWidth(label) + 10;
  const right = textWidth(message) + 10;
  const text = `${label}: ${message}`;
  const lines = [
    markup`<svg xmlns="http://www.w3.org/2000/svg" width="${left + right}" height="20" role="img" aria-label="${text}">`,
    markup`  <title>${text}</title>`,
    markup`  <clipPath id="corners"><rect width="${left + right}" height="20" rx="3"/></clipPath>`,
    markup`  <g clip-path="url(#corners)">`,
    markup`    <rect width="${left}" height="20" fill="#444c56"/>`,
    markup`    <rect x="${left}" width="${right}" height="20" fill="${fills[color]}"/>`,
    markup`  </g>`,
    markup`  <g fill="#fff" font-family="Verdana, DejaVu Sans, sans-serif" font-size="11">`,
    markup`    <text x="5" y="14" textLength="${left - 10}">${label}</text>`,
    markup`    <text x="${left + 5}" y="14" textLength="${right - 10}">${message}</text>`,
    markup`  </g>`,
    markup`</svg>`,
  ];
  return lines.map((line) => `${line.markup}\n`).join("");
}

/** `badge.json`, as the endpoint badge of shields.io reads it. */
export function renderBadgeEndpoint(report: Report): string {
  return `${JSON.stringify({ schemaVersion: 1, label, ...badgeOf(report) }, null, 2)}\n`;
}

/** Only a complete run of the whole suite, and not a quick one, gets a green badge. */
function badgeOf(report: Report): Badge {
  const { message, color } = resultBadge(report);
  const name = smallRunName(report);
  if (name === undefined) return { message, color };
  return { message: `${message} (${name})`, color: color === "red" ? color : "yellow" };
}

function resultBadge(report: Report): Badge {
  const { result, colour, words } = verdictOf(report);
  const isPart = isPartialRun(report);
  if (result === "conformant")
    return { message: words.toLowerCase(), color: isPart ? "yellow" : "brightgreen" };
  const color = colour === "red" ? "red" : "yellow";
  const profiles = report.subjects.flatMap((subject) => Object.values(subject.profiles));
  const passing = profiles.filter((each) => each.result === "conformant").length;
  // A count would then say nothing, or look like a pass.
  if (result === "error" || result === "interrupted" || passing === profiles.length)
    return { message: words.toLowerCase(), color };
  const scope = isPart ? " in what was selected" : "";
  return { message: `${passing} of ${profiles.length} profiles${scope}`, color };
}

/** Estimates the width in pixels of 11 px Verdana. `textLength` corrects the error. */
function textWidth(text: string): number {
  const narrow = /[fijlrt ,.:]/;
  return Math.round([...text].reduce((sum, each) => sum + (narrow.test(each) ? 4.4 : 7.2), 0));
}
