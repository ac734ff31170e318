/** Records on a failure which requirement it violates. One check can enforce many. */

import { causeChain } from "@engenho/sdk/internal";

/** The fields that the suite adds to the errors of checks. */
interface Attributed extends Error {
  /** The id of the requirement that the failed assertion enforces. */
  violates?: string | undefined;
  /** The id of a requirement whose bug cannot be the cause. */
  rulesOut?: string | undefined;
  isBinding?: boolean;
}

/** Sets the error's requirement, unless an inner assertion has. Returns the error. */
export function attribute<T>(error: T, id: string | undefined): T {
  if (error instanceof Error && id !== undefined && violatedBy(error) === undefined)
    Reflect.set(error, "violates", id);
  return error;
}

/** Runs assertions that enforce this requirement. They may be asynchronous. */
export function enforcing<T>(id: string | undefined, assertions: () => T): T {
  const rethrow = (error: unknown): never => {
    throw attribute(error, id);
  };
  try {
    const result = assertions();
    return result instanceof Promise ? (result.catch(rethrow) as T) : result;
  } catch (error) {
    return rethrow(error);
  }
}

/** The requirement that an error or one of its causes names. */
export function violatedBy(error: unknown): string | undefined {
  const chain: readonly Attributed[] = causeChain(error);
  return chain.find(({ violates }) => violates !== undefined)?.violates;
}

/** Runs assertions whose failure a bug against this requirement would not explain. */
export function rulingOut(id: string | undefined, assertions: () => void): void {
  try {
    assertions();
  } catch (error) {
    throw Object.assign(error as Error, { rulesOut: id });
  }
}

/** The requirement that an error or one of its causes rules out. */
export function ruledOutBy(error: unknown): string | undefined {
  const chain: readonly Attributed[] = causeChain(error);
  return chain.find(({ rulesOut }) => rulesOut !== undefined)?.rulesOut;
}

/** Makes an error count as the failure of a MUST if `isPromised` is true. Returns the error. */
export function bind(error: Error, isPromised: boolean): Error {
  return Object.assign(error, { isBinding: isPromised });
}

/** Runs assertions of a SHOULD whose failure counts as that of a MUST if `isPromised` is true. */
export function bindingIf(isPromised: boolean, assertions: () => void): void {
  try {
    assertions();
  } catch (error) {
    throw bind(error as Error, isPromised);
  }
}

/** Whether an error or one of its causes counts as the failure of a MUST. */
export function isBinding(error: unknown): boolean {
  const chain: readonly Attributed[] = causeChain(error);
  return chain.some((each) => each.isBinding === true);
}
