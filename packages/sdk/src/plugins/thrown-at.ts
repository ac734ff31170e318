/** Finds where an author's code threw an error. */

import { BackendError } from "../contract/index.ts";
import { displayPlace, isOurPlace, stackPlaces } from "./stack-places.ts";

/** The error and its causes, outermost first. */
export function causeChain(error: unknown): Error[] {
  const chain: Error[] = [];
  for (
    let current = error;
    current instanceof Error && !chain.includes(current);
    current = current.cause
  ) {
    chain.push(current);
  }
  return chain;
}

/** The first stack frame outside Node and our packages, and who called it if it is a library's. */
export function thrownAt(error: unknown): string | undefined {
  const places = placesOf(error).filter((place) => !isOurPlace(place));
  const caller = places.find((place) => !place.includes("/node_modules/"));
  const shown = new Set([places[0] ?? [], caller ?? []].flat());
  return shown.size === 0 ? undefined : [...shown].map(displayPlace).join(", called from ");
}

/** The places of the innermost cause come first. */
function placesOf(error: unknown): string[] {
  // A message may quote stored data, whose lines must not pass for frames.
  return causeChain(error)
    .toReversed()
    .flatMap(({ stack, message }) => stackPlaces(String(stack).replace(message, "")));
}

/** An error with this message, and with nothing of the original but its places. */
export function withSamePlaces(message: string, original: unknown): Error {
  const frames = placesOf(original).map((place) => `    at ${place}`);
  const error = new Error(message);
  error.stack = [`Error: ${message}`, ...frames].join("\n");
  return error;
}

/**
 * Adds the place to the message of an `internal` error, or of one that such an error has caused.
 * The result has paths of this machine, so it must not be sent to a client.
 */
export function withThrowPlace(message: string, error: unknown): string {
  const known = causeChain(error).filter((each) => BackendError.is(each));
  const isInternal = known.length === 0 || known.some(({ code }) => code === "internal");
  const place = isInternal ? thrownAt(error) : undefined;
  if (place === undefined) return message;
  const remark = ` (thrown at ${place})`;
  return message.includes(remark) ? message : message + remark;
}

/** Unlike the error of `new URL`, or one that a plugin throws on purpose, it is about the code. */
export function isMistake(error: unknown): error is Error {
  return (error instanceof TypeError || error instanceof ReferenceError) && !("code" in error);
}
