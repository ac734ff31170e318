/** A place in the text of a body: what stands there, and the way to what comes next. */
/** U+2028 and U+2029 break lines too; the other breaks have become line feeds by then. */
export declare const isBreak: (character: string) => boolean;
export declare const isBlank: (character: string) => boolean;
/** Whether it stands behind an indicator such as `-` or `:`. */
export declare const endsIndicator: (character: string) => boolean;
export declare class Cursor {
    /** With U+0000 behind it, which stands in no body. */
    readonly text: string;
    at: number;
    /** Where the line begins that {@link Cursor.at} is in. */
    lineStart: number;
    /** Whether a list or a mapping may begin here: at a line's begin, and behind the `-` or `?` of another one. */
    mayBegin: boolean;
    /** Where the brackets and braces stand that are open: between them, lines and columns do not matter. */
    readonly openBrackets: number[];
    constructor(text: string);
    get character(): string;
    get column(): number;
    get isInFlow(): boolean;
    /** Whether this character stands here as an indicator: with a blank or a line's end behind it. */
    isIndicator(character: string): boolean;
    /** Whether a line begins here that begins or ends a document. */
    isDocumentMark(): boolean;
    /** Goes over blanks, comments and line ends. Returns the column of what comes, -1 at the document's end. */
    skip(): number;
    /** Takes what a sticky pattern finds here, and goes behind it. */
    take(pattern: RegExp): RegExpExecArray | null;
    /** @throws BackendError `invalid_manifest` with line and column. */
    fail(problem: string, offset?: number): never;
}
export declare const tabIndents = "a tab cannot stand for indentation: use spaces";
/** Where the line ends that has the place `from` in it. */
export declare function lineEnd(text: string, from: number): number;
//# sourceMappingURL=cursor.d.ts.map