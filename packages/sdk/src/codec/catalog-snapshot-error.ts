/** The error class for sealed files. */

/**
 * Why a sealed file could not be written or read.
 *
 * - `io`: a filesystem operation failed.
 * - `bad_magic`: the file is not a sealed file of the expected type.
 * - `truncated`: the file is shorter than its header says.
 * - `hash_mismatch`: the payload is corrupt.
 * - `encode`: the value cannot be written.
 * - `decode`: the payload is intact but invalid.
 */
export type CatalogSnapshotErrorKind =
  | "io"
  | "bad_magic"
  | "truncated"
  | "hash_mismatch"
  | "encode"
  | "decode";

/** Optional details for a {@link CatalogSnapshotError}. */
export interface CatalogSnapshotErrorDetails {
  /** The file's path, if any. It is included in the message. */
  readonly path?: string | undefined;
  /** The underlying error, from the operating system or from `parse`. */
  readonly cause?: unknown;
}

/**
 * Thrown when a sealed file cannot be written or read. Kinds are stable within a major version;
 * messages are not.
 *
 * @example
 * try {
 *   await CatalogSnapshot.loadFrom(path);
 * } catch (error) {
 *   if (!CatalogSnapshotError.is(error, "hash_mismatch")) throw error;
 * }
 */
export class CatalogSnapshotError extends Error {
  /** Always `CatalogSnapshotError`. */
  override readonly name = "CatalogSnapshotError";
  /** The stable error kind. Branch on this, not on the message. */
  readonly kind: CatalogSnapshotErrorKind;
  /** The path as the caller passed it. Undefined if no file was involved. */
  readonly path: string | undefined;
  /** The message without its kind and path prefix. */
  readonly reason: string;

  /** Creates an error with the message `[kind] path: reason`. Control characters are escaped. */
  constructor(
    kind: CatalogSnapshotErrorKind,
    reason: string,
    details: CatalogSnapshotErrorDetails = {},
  ) {
    const line = onOneLine(reason);
    const where = details.path === undefined ? "" : `${onOneLine(details.path)}: `;
    super(`[${kind}] ${where}${line}`, "cause" in details ? { cause: details.cause } : undefined);
    this.kind = kind;
    this.path = details.path;
    this.reason = line;
  }

  /** Checks the kind of a CatalogSnapshotError. It is still one if the kind differs. */
  static is(value: CatalogSnapshotError, kind: CatalogSnapshotErrorKind | undefined): boolean;
  /**
   * Checks whether a value is a CatalogSnapshotError, optionally of one kind. Works across copies
   * of this package.
   */
  static is(value: unknown, kind?: CatalogSnapshotErrorKind): value is CatalogSnapshotError;
  static is(value: unknown, kind?: CatalogSnapshotErrorKind): value is CatalogSnapshotError {
    return (
      value instanceof Error &&
      value.name === "CatalogSnapshotError" &&
      "kind" in value &&
      "reason" in value &&
      (kind === undefined || value.kind === kind)
    );
  }
}

/** Escapes control characters, which a path may contain, so that the message stays on one line. */
function onOneLine(text: string): string {
  return text.replace(
    /[\p{Cc}\u2028\u2029]/gu,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
