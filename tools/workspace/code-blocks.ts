/** Finds the code in a Markdown file. */

/** One fenced block. */
export interface CodeBlock {
  readonly language: string;
  /**
   * The word after the language. `no-run`: the block is only type-checked or parsed. `excerpt`: its
   * first line names the file that it quotes. Empty: it is run. `output` and `failure`: it is what
   * the block before prints, which exits with 0 or 1.
   */
  readonly mode: string;
  readonly code: string;
  /** The line of the opening fence, counted from 1. */
  readonly line: number;
  /** The block after it, if that shows what this one prints. */
  readonly result?: CodeBlock;
}

/** Returns every fenced block, in order. Blocks inside list items lose their indentation. */
export function codeBlocks(markdown: string): readonly CodeBlock[] {
  const blocks = [...markdown.matchAll(/^( *)```(\w*) ?(\S*)\n(.*?)^\1```$/gms)].map((match) => {
    const [, indentation = "", language = "", mode = "", code = ""] = match;
    return {
      language,
      mode,
      code: code.replaceAll(new RegExp(`^${indentation}`, "gm"), ""),
      line: markdown.slice(0, match.index).split("\n").length,
    };
  });
  return blocks.map((block, index) => {
    const next = blocks[index + 1];
    return next?.mode === "output" || next?.mode === "failure" ? { ...block, result: next } : block;
  });
}
