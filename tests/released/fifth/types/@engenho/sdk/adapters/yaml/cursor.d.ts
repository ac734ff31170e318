/** The YAML scanner's position, with methods to inspect and skip characters. */
/**
 * YAML 1.1 also treats U+2028 and U+2029 as line breaks. `bodyText` has normalized the other breaks
 * to line feeds.
 */
export declare const isBreak: (character: string) => boolean;
export declare const isBlank: (character: string) => boolean;
/**
 * Whether this character makes a preceding `-`, `?` or `:` an indicator rather than part of a
 * string.
 */
export declare const endsIndicator: (character: string) => boolean;
export declare class Cursor {
    /**
     * The source, followed by U+0000 as an end marker. A valid body never contains that character.
     */
    readonly text: string;
    at: number;
    /** The offset of the start of the current line. */
    lineStart: number;
    /**
     * Whether a block collection may start here: at the start of a line, or after a `-` or `?`
     * indicator.
     */
    mayBegin: boolean;
    /** The offsets of the open brackets and braces. Indentation does not matter inside them. */
    readonly openBrackets: number[];
    constructor(text: string);
    get character(): string;
    get column(): number;
    get isInFlow(): boolean;
    /** Whether the cursor is at this character, followed by white space or the end of the line. */
    isIndicator(character: string): boolean;
    /** Whether the cursor is at a `---` or `...` document marker. */
    isDocumentMark(): boolean;
    /**
     * Skips white space and comments. Returns the column of the next token, or -1 at the end of the
     * document.
     */
    skip(): number;
    /** Consumes and returns the match of a sticky pattern. */
    take(pattern: RegExp): RegExpExecArray | null;
    /** @throws BackendError `invalid_manifest` with line and column. */
    fail(problem: string, offset?: number): never;
}
export declare const tabIndents = "tabs are not allowed in indentation: use spaces";
/** Returns the offset of the end of the line that contains `from`. */
export declare function lineEnd(text: string, from: number): number;
//# sourceMappingURL=cursor.d.ts.map