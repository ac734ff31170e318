/** What the operating system's errors mean to the callers of a backend. */
import { BackendError, type BackendErrorDetails } from "../contract/index.ts";
/**
 * The error of a file operation as a BackendError, whose message says what could not be done; one that is a BackendError
 * already stands. For what a backend does by itself, such as reading its records: one that is missing is a `conflict` with
 * whoever has removed it.
 *
 * @param action What failed, with its path: `read /var/lib/my-store/7d9f`.
 * @param details `outcome`: default `none`, for what only reads.
 * @example
 * const record = await readFile(path).catch((error: unknown) => {
 *   throw fileError(error, `read ${path}`); // [permission_denied] cannot read …: permission denied (EACCES)
 * });
 */
export declare function fileError(error: unknown, action: string, details?: BackendErrorDetails): BackendError;
//# sourceMappingURL=file-error.d.ts.map