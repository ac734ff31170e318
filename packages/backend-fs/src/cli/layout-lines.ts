/** Formats command output as aligned sections of labelled values with coloured status marks. */

import { visible } from "@engenho/sdk/internal";

/** The status of a line: passed, warning, failed, or informational. */
export type Mark = "good" | "note" | "bad" | "fact";

/** One line of output: a label, a value and a status. */
export interface Fact {
  readonly label: string;
  readonly value: string;
  readonly mark: Mark;
}

/** Facts under one heading. */
export interface Section {
  readonly title: string;
  readonly facts: readonly Fact[];
}

/** The complete text output of a command. */
export interface Lines {
  readonly heading: string;
  readonly sections: readonly Section[];
  /** The last line. */
  readonly verdict: { readonly text: string; readonly mark: Mark };
}

/** Applies a terminal style to text, or returns it unchanged when colour is off. */
export type Paint = (style: "green" | "yellow" | "red" | "bold", text: string) => string;

const signs = { good: "✓", note: "!", bad: "✗", fact: " " } as const;
const colours = { good: "green", note: "yellow", bad: "red" } as const;

/** Renders the output, with columns aligned across all sections. */
export function layOut({ heading, sections, verdict }: Lines, paint: Paint): readonly string[] {
  const titles = width(sections.map(({ title }) => title));
  const labels = width(sections.flatMap(({ facts }) => facts.map(({ label }) => label)));
  const coloured = (mark: Mark, text: string): string =>
    mark === "fact" ? text : paint(colours[mark], text);
  const line = ({ label, value, mark }: Fact): string => {
    const text = mark === "good" ? visible(value) : coloured(mark, visible(value));
    return `  ${label.padEnd(labels)}  ${coloured(mark, signs[mark])} ${text}`;
  };
  const body = sections.flatMap(({ title, facts }) => {
    const [first = "", ...others] = facts.map(line);
    const rest = others.map((text) => " ".repeat(titles) + text);
    return ["", paint("bold", title) + " ".repeat(titles - title.length) + first, ...rest];
  });
  const last = coloured(verdict.mark, `${signs[verdict.mark]} ${visible(verdict.text)}`);
  return [paint("bold", visible(heading)), ...body, "", last];
}

function width(texts: readonly string[]): number {
  return Math.max(0, ...texts.map((text) => text.length));
}
