/** Draws lines of a terminal as SVG. */

export interface Line {
  readonly kind: "command" | "output";
  readonly text: string;
}

const fontSize = 14;
const lineHeight = 20;
const margin = 18;
/** Common monospace fonts are at most this wide, as a fraction of their size. */
const characterWidth = 0.61;

export function drawTerminal(lines: readonly Line[]): string {
  const columns = Math.max(...lines.map(({ text }) => text.length + 2));
  const width = Math.ceil(columns * characterWidth * fontSize) + 2 * margin;
  const height = lines.length * lineHeight + 2 * margin;
  const font = `font-family="ui-monospace, Menlo, Consolas, monospace" font-size="${fontSize}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" ${font}>`,
    `<rect width="100%" height="100%" rx="8" fill="#161b22"/>`,
    ...lines.map(drawLine),
    "</svg>\n",
  ].join("\n");
}

function drawLine({ kind, text }: Line, index: number): string {
  const escaped = text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const content = kind === "command" ? `<tspan fill="#3fb950">$</tspan> ${escaped}` : escaped;
  const fill = kind === "command" ? "#f0f6fc" : "#9198a1";
  const y = margin + fontSize + index * lineHeight;
  return `<text x="${margin}" y="${y}" fill="${fill}" xml:space="preserve">${content}</text>`;
}
