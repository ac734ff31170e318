/**
 * A private hook, through which the conformance suite records the calls that reach an author's
 * code. Without the suite, it costs one lookup when a store opens, and nothing for each call.
 */

/** A registered symbol, because a plugin may bring its own copy of this package. */
const observerKey = Symbol.for("engenho.observeAuthor.v1");

/**
 * The interfaces that authors implement, and two functions of the SDK. `pages` sends a program's
 * paged requests, and `polledChanges` tells whether a driver still reads its log directly.
 */
type Role = "driver" | "log" | "writeMany" | "objects" | "sql" | "pages" | "polledChanges";

type Observer = <Code>(role: Role, code: Code) => Code;

/** Returns the author's code, or under the suite a wrapper that behaves the same. */
export function observed<Code>(role: Role, code: Code): Code {
  const observe = Reflect.get(globalThis, observerKey) as Observer | undefined;
  return observe === undefined ? code : observe(role, code);
}
