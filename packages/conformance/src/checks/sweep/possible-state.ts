/** What a store may hold, given that a write with an unknown outcome can take effect late. */

/** The value of a resource, or undefined if it does not exist. */
export type Value = string | undefined;

/** Values by the name of their resource. */
export type Values = ReadonlyMap<string, Value>;

/** A write that has begun, and is neither acknowledged nor refused. */
export interface OpenWrite {
  readonly values: Values;
  /** A write with a precondition cannot take effect after a later write of its resource. */
  readonly isConditional: boolean;
}

export class PossibleState {
  readonly #known = new Map<string, Value>();
  readonly #open = new Set<OpenWrite>();

  get names(): readonly string[] {
    return [...this.#known.keys()];
  }

  /** The names whose last known state is not a delete. */
  get present(): readonly string[] {
    return this.names.filter((name) => this.#known.get(name) !== undefined);
  }

  begin(write: OpenWrite): void {
    this.#open.add(write);
    for (const name of write.values.keys()) this.#known.getOrInsert(name, undefined);
  }

  /** The write has rejected with outcome `none`. */
  refuse(write: OpenWrite): void {
    this.#open.delete(write);
  }

  acknowledge(write: OpenWrite): void {
    // A conditional write that another one has overtaken must have taken effect before it.
    if (!this.#open.delete(write)) return;
    for (const [name, value] of write.values) {
      this.#known.set(name, value);
      for (const other of this.#open)
        if (other.isConditional && other.values.has(name)) this.#open.delete(other);
    }
  }

  /** A linearizable read has shown this state, so no later read may show an earlier one. */
  observe(shown: Values): void {
    for (const name of this.#known.keys()) this.#known.set(name, shown.get(name));
  }

  copy(): PossibleState {
    const copy = new PossibleState();
    for (const [name, value] of this.#known) copy.#known.set(name, value);
    for (const write of this.#open) copy.#open.add(write);
    return copy;
  }

  /**
   * Describes the first resource that cannot have the value shown.
   *
   * @param earlier The state when the read began, if writes ran beside it.
   */
  contradiction(shown: Values, earlier: PossibleState = this): string | undefined {
    const wrong = [...new Set([...this.#known.keys(), ...shown.keys()])].filter(
      (name) => !this.#allows(name, shown.get(name)) && !earlier.#allows(name, shown.get(name)),
    );
    const [name] = wrong;
    if (name === undefined) return undefined;
    const more = wrong.length > 1 ? `, and ${wrong.length - 1} more wrong` : "";
    return `"${name}" as ${describe(shown.get(name))} instead of ${describe(this.#known.get(name))}${more}`;
  }

  #allows(name: string, value: Value): boolean {
    if (this.#known.get(name) === value) return true;
    return [...this.#open].some(({ values }) => values.has(name) && values.get(name) === value);
  }
}

function describe(value: Value): string {
  if (value === undefined) return "missing";
  return value.length > 24 ? `${value.slice(0, 16)}… (${value.length} characters)` : value;
}
