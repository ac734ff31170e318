/** Calls user callbacks without letting them affect the store. */

/**
 * Calls an observer synchronously with a copy of the value. If it throws or its promise rejects,
 * emits a process warning.
 *
 * @param what Names the observer in the warning, such as `onOpen of the store /srv/store`.
 */
export function notify<T>(what: string, observer: (value: T) => unknown, value: T): void {
  const warn = (error: unknown): void => {
    const reason = error instanceof Error ? error.message : String(error);
    process.emitWarning(`${what} failed: ${reason}`, "EngenhoWarning");
  };
  try {
    Promise.resolve(observer(structuredClone(value))).catch(warn);
  } catch (error) {
    warn(error);
  }
}
