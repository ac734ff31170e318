/**
 * CEL's timestamps and durations as Go has them. The library accepts more, and uses this process's
 * time zone.
 */

import {
  celEnv,
  type CelFunc,
  celFunc,
  celMethod,
  CelScalar,
  type CelType,
  celType,
  type CelValue,
  isCelError,
  run,
} from "@bufbuild/cel";
import { isDateTime } from "./formats.ts";

const { DYN, INT, STRING } = CelScalar;

const dayMs = 86_400_000;
/** The seconds of the years 1 to 9999. */
const earliest = -62_135_596_800n;
const latest = 253_402_300_799n;

const standard = celEnv().funcs;

function convert(type: "duration" | "timestamp", value: CelValue): CelValue {
  const result = standard.find(type)?.call(0, undefined, [value]);
  if (result === undefined || isCelError(result)) throw conversionError(type);
  return result;
}

function conversionError(type: string): Error {
  return new Error(`type conversion error to '${type}'`);
}

const TIMESTAMP = celType(run("timestamp(0)") as CelValue);
export const DURATION: CelType = celType(run("duration('0')") as CelValue);

function millisecondsOf(value: unknown): bigint {
  const { seconds, nanos } = (value as { message: { seconds: bigint; nanos: number } }).message;
  return seconds * 1_000n + BigInt(nanos) / 1_000_000n;
}

/** Whether the value is a duration of zero, or Go's zero time: the start of the year 1. */
export function isZeroTime(value: object): boolean {
  if (!("message" in value)) return false;
  const { seconds, nanos } = value.message as { seconds: bigint; nanos: number };
  const isDuration = celType(value as CelValue).name === DURATION.name;
  return nanos === 0 && seconds === (isDuration ? 0n : earliest);
}

function parseTimestamp(text: string): CelValue {
  if (!isDateTime(text)) throw conversionError("timestamp");
  // The library refuses digits beyond nanoseconds.
  return convert("timestamp", text.replace(/(\.\d{9})\d+/, "$1"));
}

function timestampOf(seconds: bigint): CelValue {
  if (seconds < earliest || seconds > latest) throw new Error("timestamp overflow");
  return convert("timestamp", seconds * 1_000n);
}

function parseDuration(text: string): CelValue {
  if (!/\d/.test(text)) throw conversionError("duration");
  // Go accepts the Greek letter as well as the micro sign.
  return convert("duration", text.replaceAll("\u03BCs", "us"));
}

/** @param zone An offset such as `+01:00`, or a name such as `Europe/Berlin`. */
function offsetMs(time: number, zone: string): number {
  const offset = zone.includes(":")
    ? zone
    : new Intl.DateTimeFormat("en-US", { timeZone: zone, timeZoneName: "longOffset" })
        .formatToParts(time)
        .find(({ type }) => type === "timeZoneName")
        ?.value.replace(/^GMT$/, "0:0")
        .replace("GMT", "");
  const [, sign, hours, minutes, seconds = "0"] =
    /^([+-]?)(\d+):(\d+)(?::(\d+))?$/.exec(offset ?? "") ?? [];
  if (hours === undefined) throw new Error("invalid time zone");
  const total = (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds)) * 1_000;
  return sign === "-" ? -total : total;
}

/** Each reads a date whose UTC fields are the local time. */
const getters: Readonly<Record<string, (date: Date) => number>> = {
  getFullYear: (date) => date.getUTCFullYear(),
  getMonth: (date) => date.getUTCMonth(),
  getDate: (date) => date.getUTCDate(),
  getDayOfMonth: (date) => date.getUTCDate() - 1,
  getDayOfWeek: (date) => date.getUTCDay(),
  getDayOfYear: (date) => Math.round((date.getTime() - new Date(date).setUTCMonth(0, 1)) / dayMs),
  getHours: (date) => date.getUTCHours(),
  getMinutes: (date) => date.getUTCMinutes(),
  getSeconds: (date) => date.getUTCSeconds(),
  getMilliseconds: (date) => date.getUTCMilliseconds(),
};

export const timeFunctions: readonly CelFunc[] = [
  celFunc("timestamp", [STRING], DYN, parseTimestamp),
  celFunc("timestamp", [INT], DYN, timestampOf),
  celFunc("duration", [STRING], DYN, parseDuration),
  celMethod("getMilliseconds", DURATION, [], INT, function () {
    return millisecondsOf(this);
  }),
  ...Object.entries(getters).flatMap(([name, get]) => [
    celMethod(name, TIMESTAMP, [], INT, function () {
      return BigInt(get(new Date(Number(millisecondsOf(this)))));
    }),
    celMethod(name, TIMESTAMP, [STRING], INT, function (zone) {
      const time = Number(millisecondsOf(this));
      return BigInt(get(new Date(time + offsetMs(time, zone))));
    }),
  ]),
];
