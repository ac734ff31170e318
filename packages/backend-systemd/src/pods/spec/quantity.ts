/** Kubernetes quantities, such as `500m` and `1Gi`. */

const syntax = /^\+?((?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)(?:([numkKMGTPE])(i?))?$/;

/** The suffixes for powers of 1,000 or 1,024, starting at the power -3. */
const suffixes = ["n", "u", "m", "", "K", "M", "G", "T", "P", "E"];

/** Returns undefined if the text is not a non-negative quantity. */
export function parseQuantity(text: string): number | undefined {
  const [, number, suffix = "", binary] = syntax.exec(text.trim()) ?? [];
  const power = suffixes.indexOf(suffix === "k" ? "K" : suffix) - 3;
  const amount = Number(number) * (binary === "i" ? 1_024 : 1_000) ** power;
  if (!(amount < 2 ** 63)) return undefined;
  // Rounded, so that 700m and 0.7 are equal.
  return Number(amount.toPrecision(15));
}
