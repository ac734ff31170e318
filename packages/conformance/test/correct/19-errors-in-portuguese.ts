/**
 * Error messages are in Portuguese, and errors come from another copy of the SDK.
 *
 * Why this is correct: messages are free text apart from what they must name (CORE-011, 012, 034,
 * SNAP-009, 010), and `BackendError.is` works across copies.
 */

import { defineSubject } from "@engenho/conformance";
import {
  BackendError as OurError,
  createInMemoryBackend,
  decodeSnapshot,
  formatReference,
  type StoreBackend,
} from "@engenho/sdk";
import { variantOf } from "./variants.ts";

const sentences: Readonly<Record<string, string>> = {
  unsupported: "não se faz aqui",
  unsupported_format: "o corpo não se diz nesse formato, ou ninguém aqui o conhece",
  invalid_manifest: "o corpo não é um manifesto",
  invalid_reference: "a referência não pode existir",
  not_found: "não existe",
  conflict: "há outra coisa no lugar",
  too_large: "é grande demais",
  corrupt: "não se consegue ler",
  aborted: "foi cancelado",
  closed: "já está fechado",
};

class BackendError extends Error {
  override readonly name = "BackendError";
  readonly reason: string;

  constructor(known: OurError, names: readonly string[]) {
    const { code, backend, verb, ref, field, outcome, retryable } = known;
    const subject = ref === undefined ? [] : [formatReference(ref)];
    const place = /line (\d+), column (\d+)/.exec(known.reason);
    if (place !== null) subject.push(`linha ${place[1]}, coluna ${place[2]}`);
    if (known.reason.includes("traversal")) subject.push("travessia (traversal)");
    const quoted = known.reason.match(/"[^"]*"/g) ?? [];
    const about = [...subject, ...names, ...quoted].join("; ") || "sem mais";
    const reason = `${backend}: ${verb}: ${sentences[code] ?? "falhou"} (${about})`;
    super(`[${code}] ${reason}`);
    this.reason = reason;
    Object.assign(this, { code, backend, verb, ref, field, outcome, retryable });
  }
}

/** The resources of a snapshot that an error is about. */
function namesIn({ reason }: OurError, snapshot: Uint8Array): string[] {
  try {
    const names = decodeSnapshot(snapshot).map(({ ref }) => formatReference(ref));
    return [...new Set(names)].filter((name) => reason.includes(`${name}: `));
  } catch {
    return [];
  }
}

async function openStore(): Promise<StoreBackend> {
  const inner = await createInMemoryBackend({ name: "memória" });
  const reported = <T>(answer: Promise<T>, snapshot?: Uint8Array): Promise<T> =>
    answer.catch((error: unknown) => {
      if (!OurError.is(error)) throw error;
      throw new BackendError(error, snapshot === undefined ? [] : namesIn(error, snapshot));
    });
  return variantOf(inner, {
    apply: (...request) => reported(inner.apply(...request)),
    get: (...request) => reported(inner.get(...request)),
    list: (...request) => reported(inner.list(...request)),
    delete: (...request) => reported(inner.delete(...request)),
    watch: (...request) => reported(inner.watch(...request)),
    snapshot: (...request) => reported(inner.snapshot(...request)),
    restore: (snapshot, options) => reported(inner.restore(snapshot, options), snapshot),
  });
}

export default defineSubject({ name: "errors in Portuguese", open: openStore });
