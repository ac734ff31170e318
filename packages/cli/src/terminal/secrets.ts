/** Keeps the secrets of addresses and of the environment out of the command's messages. */

import {
  maskSecrets,
  protectAddress,
  protectArguments,
  protectEnvironment,
} from "@engenho/sdk/internal";
import type { Terminal } from "../command.ts";

/** Messages quote addresses, and a plugin's errors may quote any password that it reads. */
export function withoutSecrets(terminal: Terminal, args: readonly string[]): Terminal {
  protectArguments(args);
  protectEnvironment(terminal.environment);
  protectAddress(terminal.environment["ENGENHO_STORE"] ?? "");
  const { log, status } = terminal;
  return {
    ...terminal,
    log: (line) => log(maskSecrets(line)),
    ...(status !== undefined && { status: (line: string) => status(maskSecrets(line)) }),
  };
}
