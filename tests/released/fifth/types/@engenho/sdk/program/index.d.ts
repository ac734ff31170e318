/** Runs a driver program, written in any language, as a backend. It requires Node. */
export { openProgramBackend } from "./open-program-backend.ts";
export { type ProgramOptions, type RunningProgram, startProgram } from "./start-program.ts";
//# sourceMappingURL=index.d.ts.map