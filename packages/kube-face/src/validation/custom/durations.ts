/**
 * The `duration` format of schemas: Go's syntax, such as `1.5h`, or whole numbers with longer
 * units, such as `2 days`.
 */

const second = 1_000_000_000n;
const hour = 3_600n * second;

/**
 * Each unit's names, and its length in nanoseconds. Any word that starts with the long name counts.
 */
const units: readonly (readonly [names: RegExp, nanoseconds: bigint])[] = [
  [/^(?:ns$|nano)/i, 1n],
  [/^(?:[uµ]s$|micro)/i, 1_000n],
  [/^(?:ms$|milli)/i, 1_000_000n],
  [/^(?:s$|sec)/i, second],
  [/^(?:m$|min)/i, 60n * second],
  [/^(?:hr?$|hour)/i, hour],
  [/^(?:d$|day)/i, 24n * hour],
  [/^(?:wk?$|week)/i, 7n * 24n * hour],
];

/** Longer numbers overflow Go's durations. */
const goTerm = /(?=\.?\d)(\d{0,19})(?:\.(\d{0,19})\d{0,99})?(ns|[uµμ]s|ms|s|m|h)/gy;
const wordTerm = /(?<!\d)(\d{1,19})\s*([A-Za-zµ]+)/g;

/** Returns undefined if the text is not a duration. */
export function nanosecondsOf(text: string): bigint | undefined {
  return inGoSyntax(text) ?? inWords(text);
}

function lengthOf(unit: string): bigint | undefined {
  return units.find(([names]) => names.test(unit))?.[1];
}

function inGoSyntax(text: string): bigint | undefined {
  const unsigned = text.replace(/^[+-]/, "");
  if (unsigned === "0") return 0n;
  let total = 0n;
  let parsed = 0;
  for (const [term, whole = "", fraction = "", unit = ""] of unsigned.matchAll(goTerm)) {
    total += (BigInt(whole + fraction) * (lengthOf(unit) ?? 0n)) / 10n ** BigInt(fraction.length);
    parsed += term.length;
  }
  if (parsed === 0 || parsed < unsigned.length) return undefined;
  return text.startsWith("-") ? -total : total;
}

/** As in Kubernetes, everything but the known terms is ignored, even a sign. */
function inWords(text: string): bigint | undefined {
  let total: bigint | undefined;
  for (const [, count = "", unit = ""] of text.matchAll(wordTerm)) {
    const length = lengthOf(unit);
    if (length !== undefined) total = (total ?? 0n) + BigInt(count) * length;
  }
  return total;
}
