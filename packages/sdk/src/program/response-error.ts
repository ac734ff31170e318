/** Converts the error of a response into the error that a Driver would throw. */

import { ForeignObjectError, StoreFailedError } from "../backend/index.ts";
import { BackendError } from "../contract/index.ts";
import { redactMessage } from "../plugin/index.ts";
import { optionalField, requiredField } from "./fields.ts";
import type { JsonObject } from "./message-reader.ts";
import { ProtocolError } from "./protocol-error.ts";

const MAX_MESSAGE_LENGTH = 1_000;

/** @throws ProtocolError If the error object is malformed. */
export function responseError(error: JsonObject, address: string): Error {
  const message = redactMessage(requiredField(error, "message", "string"), address).slice(
    0,
    MAX_MESSAGE_LENGTH,
  );
  const data = optionalField(error, "data", "object") ?? {};
  const code = optionalField(data, "code", "string") ?? "internal";
  const outcome = optionalField(data, "outcome", "string");
  if (
    outcome !== undefined &&
    outcome !== "none" &&
    outcome !== "unknown" &&
    outcome !== "pending"
  ) {
    throw new ProtocolError('"outcome" must be "none", "unknown" or "pending"');
  }
  if (code === "foreign_object") return new ForeignObjectError(message);
  if (code === "store_failed") {
    return new StoreFailedError(message, { outcome: outcome === "none" ? "none" : "unknown" });
  }
  const field = optionalField(data, "field", "string");
  const retryable = optionalField(data, "retryable", "boolean");
  return new BackendError(code, message, { outcome, field, retryable });
}
