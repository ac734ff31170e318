/** The first words of an explanation's `cause`, for a call that gave no result. */

export const hangCause = "hang";
export const errorCause = "error";

export function isHangOrError(cause: string): boolean {
  const [type] = cause.split(" ");
  return type === hangCause || type === errorCause;
}
