/** Keeps the passwords of addresses out of the command's messages. */

import { redactAddress, redactMessage } from "@engenho/sdk";
import type { Terminal } from "../command.ts";

const addresses = new Set<string>();

/**
 * From now on, {@link withoutSecrets} masks the secrets of this address, wherever a message quotes
 * them.
 */
export function protectAddress(address: string): void {
  if (redactAddress(address) !== address) addresses.add(address);
}

/** Messages quote addresses, and a plugin's errors may quote their passwords. */
export function withoutSecrets(terminal: Terminal, args: readonly string[]): Terminal {
  for (const arg of [...args, terminal.environment["ENGENHO_STORE"] ?? ""]) {
    protectAddress(arg.replace(/^(?:--store=|-s)/, ""));
  }
  const { log, status } = terminal;
  return {
    ...terminal,
    log: (line) => log(redact(line)),
    ...(status !== undefined && { status: (line: string) => status(redact(line)) }),
  };
}

function redact(line: string): string {
  return [...addresses].reduce((text, address) => redactMessage(text, address), line);
}
