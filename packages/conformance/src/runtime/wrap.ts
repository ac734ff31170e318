/** Replaces a function of the runtime. */

/** Runs in place of the original. */
export type Trap = (original: () => unknown, self: unknown, args: unknown[]) => unknown;

/** A proxy keeps the symbols that `promisify` reads. */
export function wrap(owner: object, name: string, apply: Trap): void {
  Reflect.set(owner, name, new Proxy(Reflect.get(owner, name) as () => unknown, { apply }));
}
