/** The first words of an explanation's `cause`, for a call that gave no result. */

export const hangCause = "hang";
export const errorCause = "error";

/** The first word of the `cause` of an explanation whose summary says how to fix it. */
export const remedyCause = "remedy";

export function isHangOrError(cause: string): boolean {
  const [type] = cause.split(" ");
  return type === hangCause || type === errorCause;
}
