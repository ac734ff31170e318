/**
 * Passes a draft to a part, as an envelope where possible, so that the body is parsed only once.
 */

import type {
  ApplyResult,
  ReadOptions,
  ResourceFormat,
  StoreBackend,
  ValidationResult,
  WriteOptions,
} from "@engenho/sdk";
import { type DraftEntry, payloadOf, sharesBytes } from "@engenho/sdk/internal";
import { formatsOf } from "./kinds.ts";
import { checkFits } from "./limits.ts";

/** Has a part store a draft that the caller applied in `format`. */
export function applyIn(
  part: StoreBackend,
  draft: DraftEntry,
  format: ResourceFormat,
  options: WriteOptions,
): Promise<ApplyResult> {
  const given = bodyFor(part, draft, format);
  const checked: WriteOptions & { readonly [sharesBytes]: true } = {
    ...options,
    [sharesBytes]: true,
  };
  return part.apply(given.format, given.body, checked);
}

/** Has a part validate a draft. A part without `validate` is assumed to accept what fits. */
export async function validateIn(
  part: StoreBackend,
  draft: DraftEntry,
  format: ResourceFormat,
  options: ReadOptions,
): Promise<ValidationResult> {
  checkFits(part, draft);
  if (part.validate === undefined) return { ref: draft.ref };
  const given = bodyFor(part, draft, format);
  return part.validate(given.format, given.body, options);
}

/** Whether a part reads and writes a kind in the `native` format. */
export function acceptsEnvelopes(part: StoreBackend, kind: string): boolean {
  return formatsOf(part, kind).includes("native");
}

function bodyFor(
  part: StoreBackend,
  draft: DraftEntry,
  format: ResourceFormat,
): { readonly format: ResourceFormat; readonly body: Uint8Array } {
  return format === "native" || acceptsEnvelopes(part, draft.ref.kind)
    ? { format: "native", body: draft.envelope }
    : { format, body: payloadOf(draft) };
}
