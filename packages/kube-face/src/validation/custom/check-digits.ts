/**
 * The string formats that end in a check digit. Spaces and dashes between the digits are ignored.
 */

function digitsOf(text: string, syntax: RegExp): readonly number[] | undefined {
  const compact = text.replaceAll(/[\s-]/g, "");
  if (!syntax.test(compact)) return undefined;
  return compact.split("").map((digit) => (digit === "X" ? 10 : Number(digit)));
}

function sumIsMultiple(terms: readonly number[] | undefined, modulus: number): boolean {
  return terms !== undefined && terms.reduce((sum, term) => sum + term, 0) % modulus === 0;
}

export function isIsbn10(text: string): boolean {
  const terms = digitsOf(text, /^\d{9}[\dX]$/)?.map((digit, index) => digit * (index + 1));
  return sumIsMultiple(terms, 11);
}

export function isIsbn13(text: string): boolean {
  const terms = digitsOf(text, /^\d{13}$/)?.map(
    (digit, index) => digit * (index % 2 === 0 ? 1 : 3),
  );
  return sumIsMultiple(terms, 10);
}

/** The Luhn check. Kubernetes also checks the issuer's prefix. */
export function isCardNumber(text: string): boolean {
  const doubled = (digit: number): number => (digit < 5 ? digit * 2 : digit * 2 - 9);
  const terms = digitsOf(text, /^\d{13,16}$/)
    ?.toReversed()
    .map((digit, index) => (index % 2 === 0 ? digit : doubled(digit)));
  return sumIsMultiple(terms, 10);
}
