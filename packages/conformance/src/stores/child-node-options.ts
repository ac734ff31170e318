/** The Node options that the suite's child processes start with. */

/** This process's options without the debugger's, whose port is already in use. */
export function childNodeOptions(): string[] {
  return process.execArgv.filter((option) => !option.startsWith("--inspect"));
}
