/** API errors, which clients receive as a Kubernetes `Status`. */

import { BackendError, type ErrorCode } from "@engenho/sdk";
import { type Kind, qualifiedName } from "../kinds/kind.ts";
import type { JsonObject } from "../values/json.ts";
import { UnsafeValueError } from "../values/limits.ts";

export class ApiError extends Error {
  readonly code: number;
  readonly reason: string;
  readonly details: JsonObject | undefined;

  constructor(
    code: number,
    reason: string,
    message: string,
    details?: JsonObject,
    options?: ErrorOptions,
  ) {
    super(message, options);
    this.code = code;
    this.reason = reason;
    this.details = details;
  }

  /** The response body. */
  get status(): JsonObject {
    return {
      kind: "Status",
      apiVersion: "v1",
      metadata: {},
      status: "Failure",
      message: this.message,
      reason: this.reason,
      ...(this.details === undefined ? {} : { details: this.details }),
      code: this.code,
    };
  }
}

/** The `details` of a Status about one object. */
export function detailsOf(kind: Kind, name: string): JsonObject {
  return { name, ...(kind.group === "" ? {} : { group: kind.group }), kind: kind.plural };
}

export function notFound(kind: Kind, name: string): ApiError {
  const message = `${qualifiedName(kind)} "${name}" not found`;
  return new ApiError(404, "NotFound", message, detailsOf(kind, name));
}

export function alreadyExists(kind: Kind, name: string): ApiError {
  const message = `${qualifiedName(kind)} "${name}" already exists`;
  return new ApiError(409, "AlreadyExists", message, detailsOf(kind, name));
}

const modified =
  "the object has been modified; please apply your changes to the latest version and try again";

export function conflict(kind: Kind, name: string, why: string = modified): ApiError {
  const message = `Operation cannot be fulfilled on ${qualifiedName(kind)} "${name}": ${why}`;
  return new ApiError(409, "Conflict", message, detailsOf(kind, name));
}

export function forbidden(
  kind: Kind,
  name: string,
  why: string,
  causes?: readonly JsonObject[],
): ApiError {
  const message = `${qualifiedName(kind)} "${name}" is forbidden: ${why}`;
  return new ApiError(403, "Forbidden", message, { ...detailsOf(kind, name), causes });
}

export function badRequest(message: string): ApiError {
  return new ApiError(400, "BadRequest", message);
}

export function tooLarge(detail: string): ApiError {
  return new ApiError(413, "RequestEntityTooLarge", `Request entity too large: ${detail}`);
}

/** The `reason` of the error for an unknown URL path, which is sent as plain text. */
export const noPath = "NoPath";

export function unknownPath(): ApiError {
  return new ApiError(404, noPath, "404 page not found");
}

export function notAllowed(
  message = "the server does not allow this method on the requested resource",
): ApiError {
  return new ApiError(405, "MethodNotAllowed", message);
}

/** One cause of a 422 response. */
export interface InvalidField {
  readonly field: string;
  readonly reason:
    | "FieldValueRequired"
    | "FieldValueInvalid"
    | "FieldValueNotSupported"
    | "FieldValueForbidden"
    | "FieldValueDuplicate"
    | "FieldValueTooLong"
    | "FieldValueTooMany"
    | "FieldValueTypeInvalid"
    | "FieldValueNotFound";
  readonly message: string;
}

/** An error lists at most this many problems. */
export const maxProblems = 100;

export function invalid(kind: Kind, name: string, all: readonly InvalidField[]): ApiError {
  const fields = all.slice(0, maxProblems);
  const problems = fields.map(({ field, message }) => `${field}: ${message}`);
  const [first = "", ...others] = problems;
  const text = others.length === 0 ? first : `[${problems.join(", ")}]`;
  return new ApiError(422, "Invalid", invalidMessage(kind, name, text), {
    ...detailsOf(kind, name),
    kind: kind.kind,
    causes: fields.map(({ field, reason, message }) => ({ reason, message, field })),
  });
}

function invalidMessage(kind: Kind, name: string, text: string): string {
  const subject = kind.group === "" ? kind.kind : `${kind.kind}.${kind.group}`;
  return `${subject} "${name}" is invalid: ${text}`;
}

/**
 * Converts a backend's refusal of a manifest to a 422, and returns any other error unchanged. The
 * details name no kind: kubectl would then print only their causes, and a backend gives one
 * sentence instead.
 */
export function refusedByStore(kind: Kind, name: string, error: unknown): unknown {
  if (!BackendError.is(error, "invalid_manifest") && !BackendError.is(error, "invalid_reference"))
    return error;
  const message = invalidMessage(kind, name, driverReason(error));
  return new ApiError(422, "Invalid", message, { storeCode: error.code });
}

/**
 * The reason without the store's name, the verb and the reference, if the error still has the
 * driver's own as a cause.
 */
export function driverReason(error: BackendError): string {
  const { backend, code, cause, reason } = error;
  return backend !== undefined && BackendError.is(cause, code) ? driverReason(cause) : reason;
}

const statusByStoreCode: Readonly<
  Partial<Record<ErrorCode, readonly [code: number, reason: string]>>
> = {
  invalid_manifest: [422, "Invalid"],
  invalid_reference: [422, "Invalid"],
  not_found: [404, "NotFound"],
  conflict: [409, "Conflict"],
  too_large: [413, "RequestEntityTooLarge"],
  unsupported: [405, "MethodNotAllowed"],
  unsupported_format: [405, "MethodNotAllowed"],
  permission_denied: [403, "Forbidden"],
  unavailable: [503, "ServiceUnavailable"],
  locked: [503, "ServiceUnavailable"],
  closed: [503, "ServiceUnavailable"],
  timeout: [504, "Timeout"],
  aborted: [504, "Timeout"],
};

/** Converts anything that was thrown into an API error. */
export function toApiError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  if (error instanceof UnsafeValueError) return badRequest(error.message);
  const known = BackendError.from(error);
  const [code, reason] = statusByStoreCode[known.code] ?? [500, "InternalError"];
  return new ApiError(code, reason, known.reason, { storeCode: known.code }, { cause: known });
}
