/** Runs a driver program, written in any language, as a backend. It requires Node. */

export { openProgramBackend } from "./open-program-backend.ts";
export type { ProgramOptions } from "./start-program.ts";
