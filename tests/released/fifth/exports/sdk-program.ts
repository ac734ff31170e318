export {
  openProgramBackend,
  startProgram,
  type ProgramOptions,
  type RunningProgram,
} from "@engenho/sdk/program";
