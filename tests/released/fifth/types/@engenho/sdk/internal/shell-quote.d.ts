/** Quotes text as one word of a command that the user may paste. */
/** Adds quotes only if they are needed. */
export declare function shellQuote(text: string): string;
export declare function quoteForPosix(text: string): string;
/** Double quotes are the only kind that cmd.exe, PowerShell and Git Bash all understand. */
export declare function quoteForWindows(text: string): string;
//# sourceMappingURL=shell-quote.d.ts.map