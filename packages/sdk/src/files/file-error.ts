/** Converts system errors to BackendErrors. */

import { BackendError, type BackendErrorDetails, type ErrorCode } from "../contract/index.ts";
import { errnoOf } from "./errno.ts";

const codes: Readonly<Record<string, readonly [code: ErrorCode, description: string]>> = {
  ENOSPC: ["no_space", "no space left on the device"],
  EDQUOT: ["no_space", "the disk quota is exceeded"],
  EACCES: ["permission_denied", "permission denied"],
  EPERM: ["permission_denied", "operation not permitted"],
  EROFS: ["permission_denied", "the filesystem is read-only"],
  ENOENT: ["conflict", "no such file or directory"],
  EEXIST: ["conflict", "the path already exists"],
  ENOTDIR: ["conflict", "a path component is not a directory"],
  EISDIR: ["conflict", "the path is a directory"],
  ELOOP: ["conflict", "the path contains a symbolic link"],
  ENOTEMPTY: ["conflict", "the directory is not empty"],
  EXDEV: ["unsupported", "the operation crosses filesystems"],
  EOVERFLOW: ["unsupported", "the filesystem cannot store this modification time"],
  EFBIG: ["too_large", "the file is too large for the filesystem"],
  ENAMETOOLONG: ["unsupported", "the path is too long"],
  EMFILE: ["unavailable", "this process has too many files open"],
  ENFILE: ["unavailable", "the system has too many files open"],
  ENOMEM: ["unavailable", "the system is out of memory"],
  EIO: ["unavailable", "input/output error"],
  EREMOTEIO: ["unavailable", "remote input/output error"],
  EUCLEAN: ["unavailable", "the filesystem is corrupt"],
  EBADMSG: ["unavailable", "the filesystem is corrupt: a checksum does not match"],
  // Not only on NFS: on a new or growing NTFS disk, lowntfs-3g can reuse the inode number of a
  // directory that is still being removed. Reopening the store recovers from that.
  ESTALE: ["unavailable", "stale file handle"],
  ETIMEDOUT: ["unavailable", "the file server timed out"],
  EHOSTDOWN: ["unavailable", "the file server is down"],
  EHOSTUNREACH: ["unavailable", "the file server is unreachable"],
  ENOTCONN: ["unavailable", "the filesystem is disconnected"],
  ECONNABORTED: ["unavailable", "the connection to the filesystem was aborted"],
};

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
export function fileError(
  error: unknown,
  action: string,
  details: BackendErrorDetails = {},
): BackendError {
  if (BackendError.is(error)) return error;
  const errno = errnoOf(error);
  const reason = error instanceof Error ? error.message : String(error);
  const [code, description] = codes[errno ?? ""] ?? ["internal", reason];
  // Node's own message already starts with the errno.
  const message =
    errno === undefined || description.startsWith(errno)
      ? description
      : `${description} (${errno})`;
  return new BackendError(code, `cannot ${action}: ${message}`, {
    outcome: "none",
    ...details,
    cause: error,
  });
}
