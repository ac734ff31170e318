/** Work that can run synchronously or with pauses between its steps. */

/** The caller may pause at each `yield`. */
export type Steps<T> = Generator<undefined, T, undefined>;

/** Runs all steps without pausing. */
export function atOnce<T>(steps: Steps<T>): T {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}
