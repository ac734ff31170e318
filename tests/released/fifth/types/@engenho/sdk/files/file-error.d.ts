/** Converts system errors to BackendErrors. */
import { BackendError, type BackendErrorDetails } from "../contract/index.ts";
/**
 * Converts an error from a file operation to a BackendError. A BackendError is returned unchanged.
 *
 * Use it for a backend's own files. A missing file becomes `conflict`, not `not_found`, because it
 * means that another process removed it.
 *
 * @param action What failed, including the path: `read /var/lib/my-store/7d9f`.
 * @param details Extra error details. `outcome` defaults to `none`, which is right for reads.
 *
 * @example
 * const record = await readFile(path).catch((error: unknown) => {
 *   throw fileError(error, `read ${path}`);
 *   // [permission_denied] cannot read …: permission denied (EACCES)
 * });
 */
export declare function fileError(error: unknown, action: string, details?: BackendErrorDetails): BackendError;
//# sourceMappingURL=file-error.d.ts.map