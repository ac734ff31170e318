/** The value types of address parameters. */

/** Converts the text of one query parameter. */
export interface ParameterType<Value> {
  /** Completes the sentence "the parameter must be …". */
  readonly expected: string;
  /** Returns undefined for invalid text. */
  parse(text: string): Value | undefined;
}

/** The parameter types that {@link parseAddress} comes with. */
export interface ParameterTypes {
  /** Any text that is not empty. */
  readonly text: ParameterType<string>;
  /**
   * `true` or `1`, `false` or `0`. A parameter without a value is true, but `adopt=` and
   * `allowPublicKeyRetrieval=` are refused, because those two turn a protection off.
   */
  readonly boolean: ParameterType<boolean>;
  /** A whole number that is not negative. */
  readonly integer: ParameterType<number>;
  /** `500ms`, `30s` or `2m`, converted to milliseconds. */
  readonly duration: ParameterType<number>;
  /** Values separated by commas. */
  readonly list: ParameterType<readonly string[]>;
  /** One of the given words. */
  oneOf<const Choice extends string>(...choices: readonly Choice[]): ParameterType<Choice>;
}

const booleans = new Map([
  ["", true],
  ["true", true],
  ["1", true],
  ["false", false],
  ["0", false],
]);

const millisecondsPerUnit = new Map([
  ["ms", 1],
  ["s", 1_000],
  ["m", 60_000],
  ["h", 3_600_000],
]);

/** Timers fire at once when their delay is larger than this. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** Types for the parameters of {@link parseAddress}. */
export const parameter: ParameterTypes = {
  text: { expected: "text that is not empty", parse: (text) => text || undefined },
  boolean: { expected: "true or false", parse: (text) => booleans.get(text.toLowerCase()) },
  integer: {
    expected: "a whole number",
    parse: (text) => (/^\d{1,15}$/.test(text) ? Number(text) : undefined),
  },
  duration: {
    expected: "a duration with its unit, such as 500ms, 30s or 2m",
    parse: parseDuration,
  },
  list: { expected: "a list separated by commas, without empty items", parse: parseList },
  oneOf: (...choices) => ({
    expected: choices.join(" or "),
    parse: (text) => choices.find((choice) => choice === text),
  }),
};

function parseDuration(text: string): number | undefined {
  const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)([a-z]+)$/.exec(text) ?? [];
  const milliseconds = Math.ceil(Number(amount) * (millisecondsPerUnit.get(unit) ?? Number.NaN));
  return milliseconds > 0 && milliseconds <= MAX_TIMER_MS ? milliseconds : undefined;
}

function parseList(text: string): readonly string[] | undefined {
  const items = text.split(",").map((item) => item.trim());
  return items.includes("") ? undefined : items;
}
