/** Timestamps in Kubernetes' format. */

/** RFC 3339 in UTC, to the second. */
export function timestamp(epochMs: number = Date.now()): string {
  return `${new Date(epochMs).toISOString().slice(0, 19)}Z`;
}

/** What Go's parser accepts. It allows an hour of one digit, a comma, and offsets up to 24:60. */
const syntax =
  /^(\d{4}-\d\d-\d\d)T([01]?\d|2[0-3])(:[0-5]\d:[0-5]\d)(?:[.,](\d+))?(?:Z|([+-])([01]\d|2[0-4]):([0-5]\d|60))$/;

interface Time {
  /** Of the whole second. */
  readonly epochMs: number;
  readonly decimals: string;
}

function readTime(text: string): Time | undefined {
  const [, date, hour = "", rest, decimals = "", sign, hours = 0, minutes = 0] =
    syntax.exec(text) ?? [];
  if (date === undefined) return undefined;
  const local = Date.parse(`${date}T${hour.padStart(2, "0")}${rest}Z`);
  // JavaScript takes 30 February for a day in March.
  if (Number.isNaN(local) || !timestamp(local).startsWith(date)) return undefined;
  const offsetMs = (Number(hours) * 60 + Number(minutes)) * 60_000;
  return { epochMs: sign === "-" ? local + offsetMs : local - offsetMs, decimals };
}

export function isTime(text: string): boolean {
  return readTime(text) !== undefined;
}

/**
 * A time as a cluster shows it: in UTC, with this many decimals. Text that its type cannot hold is
 * returned unchanged.
 */
export function canonicalTime(text: string, decimals: 0 | 6): string {
  const canonicalLength = decimals === 0 ? 20 : 27;
  if (text.length === canonicalLength && text.endsWith("Z") && text[19] !== ",") return text;
  const time = readTime(text);
  if (time === undefined || (decimals === 6 && time.decimals.length !== 6)) return text;
  const utc = timestamp(time.epochMs);
  const hasFourDigitYear = /^\d/.test(utc);
  if (!hasFourDigitYear) return text;
  return decimals === 0 ? utc : utc.replace("Z", `.${time.decimals}Z`);
}
