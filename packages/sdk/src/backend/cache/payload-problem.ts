/** Finds a damaged manifest inside an intact envelope. */

import type { AdapterRegistry } from "../../adapters/index.ts";
import { syntaxProblem } from "../../adapters/syntax-problem.ts";
import { readEnvelopeMember } from "../../codec/envelope-member.ts";
import { type Draft, payloadOf } from "./entry.ts";

/** Returns undefined for a payload without a known format, which may be any bytes. */
export function payloadProblem(draft: Draft, adapters: AdapterRegistry): string | undefined {
  const { format = "native" } = draft;
  const adapter = format === "native" ? undefined : adapters.find(format);
  if (adapter === undefined) return undefined;
  const problem = syntaxProblem(payloadOf(draft), adapter);
  return problem === undefined || isEtcdValue(draft) ? undefined : problem;
}

/** The etcd face keeps an adopted key's format, even if its new value is protobuf or ciphertext. */
function isEtcdValue({ envelope }: Draft): boolean {
  try {
    return readEnvelopeMember(envelope, "etcd") !== undefined;
  } catch {
    return false;
  }
}
