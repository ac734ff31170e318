/** Finds the code in a Markdown file. */

/** One fenced block. */
export interface CodeBlock {
  readonly language: string;
  /**
   * The word after the language. `no-run`: the block is only type-checked or parsed. `excerpt`: its
   * first line names the file that it quotes. Empty: it is run.
   */
  readonly mode: string;
  readonly code: string;
  /** The line of the opening fence, counted from 1. */
  readonly line: number;
}

/** Returns every fenced block, in order. Blocks inside list items lose their indentation. */
export function codeBlocks(markdown: string): readonly CodeBlock[] {
  return [...markdown.matchAll(/^( *)```(\w*) ?(\S*)\n(.*?)^\1```$/gms)].map((match) => {
    const [, indentation = "", language = "", mode = "", code = ""] = match;
    return {
      language,
      mode,
      code: code.replaceAll(new RegExp(`^${indentation}`, "gm"), ""),
      line: markdown.slice(0, match.index).split("\n").length,
    };
  });
}
