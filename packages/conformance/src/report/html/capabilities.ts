/** The table of capabilities, which decide what applies to each subject. */

import { type Markup, markup } from "../markup.ts";
import type { Report } from "../../verdict/report.ts";

/** A collapsed table with one row per capability and one column per subject. */
export function capabilitiesSection({ subjects }: Report): readonly Markup[] {
  const names = [...new Set(subjects.flatMap(({ capabilities }) => Object.keys(capabilities)))];
  if (names.length === 0) return [];
  const rows = names.map((capability) => {
    const cells = subjects.map(({ capabilities }) => {
      const value = new Map<string, unknown>(Object.entries(capabilities)).get(capability);
      return markup`<td>${formatValue(value)}</td>`;
    });
    return markup`<tr><th scope="row"><code>${capability}</code></th>${cells}</tr>`;
  });
  return [
    markup`<section aria-labelledby="capabilities">`,
    markup`<h2 id="capabilities">Capabilities</h2>`,
    markup`<details>`,
    markup`<summary>What each backend declares</summary>`,
    markup`<div class="scroll" role="group" aria-label="Capabilities, a table" tabindex="0">`,
    markup`<table class="capabilities">`,
    markup`<thead><tr><th scope="col">Capability</th>${subjects.map(({ name }) => markup`<th scope="col"><bdi>${name}</bdi></th>`)}</tr></thead>`,
    markup`<tbody>`,
    ...rows,
    markup`</tbody>`,
    markup`</table>`,
    markup`</div>`,
    markup`</details>`,
    markup`</section>`,
  ];
}

/** Shows strings and lists as plain text, and other values as JSON. */
function formatValue(value: unknown): string {
  if (typeof value === "string") return value;
  if (Array.isArray(value)) return value.map(formatValue).join(", ") || "none";
  return JSON.stringify(value) ?? "";
}
