/** Lays out rows of text in columns. */

import { stripVTControlCharacters } from "node:util";

/** Pads each column to its widest cell. The columns listed in `right` are right-aligned. */
export function align(
  rows: readonly (readonly string[])[],
  right: readonly number[] = [],
): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    row.forEach((cell, column) => {
      widths[column] = Math.max(widths[column] ?? 0, width(cell));
    });
  }
  return rows.map((row) =>
    row
      .map((cell, column) => {
        const padding = " ".repeat((widths[column] ?? 0) - width(cell));
        return right.includes(column) ? padding + cell : cell + padding;
      })
      .join("  ")
      .trimEnd(),
  );
}

/** The number of columns that text takes, without its colours. */
export function width(cell: string): number {
  return stripVTControlCharacters(cell).length;
}
