/** Keeps the passwords of addresses out of the command's messages. */

import { maskSecrets, protectAddress, protectArguments } from "@engenho/sdk/internal";
import type { Terminal } from "../command.ts";

/** Messages quote addresses, and a plugin's errors may quote their passwords. */
export function withoutSecrets(terminal: Terminal, args: readonly string[]): Terminal {
  protectArguments(args);
  protectAddress(terminal.environment["ENGENHO_STORE"] ?? "");
  const { log, status } = terminal;
  return {
    ...terminal,
    log: (line) => log(maskSecrets(line)),
    ...(status !== undefined && { status: (line: string) => status(maskSecrets(line)) }),
  };
}
