/** Values at and beyond the edge of each scalar type. The real server says which are valid. */

import type { Json } from "../../../src/values/json.ts";

/** Numbers that are sent exactly as they are written here. */
function numbers(texts: string): readonly Json[] {
  return texts.split(" ").map((text) => JSON.rawJSON(text));
}

const int32 = numbers("0 -0 1 -1 0.25 1.0 1e2 1E+2 2147483647 2147483648 -2147483648 -2147483649");

const times = [
  ...["00:00:00Z", "00:00:00.120Z", "00:00:00.120000Z", "00:00:00.1200000Z", "00:00:00,120000Z"],
  ...["00:00:00.123456789012Z", "00:00:00.Z", "00:00:00", "00:00Z", "00:00:00z", "1:00:00.000000Z"],
  ...["23:59:59.999999Z", "24:00:00.000000Z", "00:60:00.000000Z", "23:59:60.000000Z"],
  ...["+02:00", "-08:30", "+24:00", "+25:00", "+00:60", "+00:61", "+0200"].map(
    (zone) => `00:00:00.000000${zone}`,
  ),
].map((time) => `2026-01-01T${time}`);

const dates = [
  ...["2024-02-29", "2026-02-29", "2026-04-31", "2026-13-01", "2026-00-01", "2026-01-00"],
  ...["2026-1-01", "0002-01-01", "9999-12-31", "10000-01-01"],
].map((date) => `${date}T00:00:00.000000Z`);

const time = [...times, ...dates, "", "2026-01-01", "2026-01-01 00:00:00.000000Z", "now"];

export const edgeValues: Readonly<Record<string, readonly Json[]>> = {
  string: ["", "a", "é\u0000"],
  bool: [true, false, "true"],
  int32: [...int32, "1"],
  int64: [
    ...int32,
    ...numbers("9007199254740993 9223372036854775807 9223372036854775808 1e19"),
    ...numbers("-9223372036854775808 -9223372036854775809"),
    "1",
  ],
  double: [...numbers("0 0.25 1.0 1e2 1e308 1e309"), "1"],
  intOrString: [...int32, "", "25%", "http", "1"],
  quantity: [
    ...numbers("0 1 -1 0.5 0.0001 1e3 1000 9223372036854775808"),
    ...["", " ", "1", " 1 ", "\t1", "1 Gi", "500m", "100u", "1500n", "1024Mi", "1.5Gi", "0.1Ki"],
    ...["1e3", "1.5e3", "1e", "1E", "1e3Ki", "1e3m", "1e1.5", "1K", "1ki", "1GB", "1.", ".5"],
    ...["1.2.3", "--1", "0x10", "Mi", "Ei", ".", "-", "e3", "Infinity"],
  ],
  bytes: ["", "YQ==", "YQ=", "YQ", "Y===", "YQ==YQ==", "YR==", "YQ\n==", "YQ ==", "-_-_", "===="],
  time,
  microTime: time,
  raw: [{ a: { b: null, c: [null, 1.5] } }],
  fieldsV1: [{ "f:a": {} }],
};

/** One value of each JSON type. */
export const jsonValues: readonly Json[] = [null, true, 7, "a", [], ["a"], [{}], {}, { a: true }];
