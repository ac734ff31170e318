/** Numbers keep their value in every notation. */

import { expect, test } from "vitest";
import { readProtobuf } from "../src/schema/read-protobuf.ts";
import { canonicalQuantity } from "../src/values/quantity.ts";

test.each([
  [0.7, "700m"],
  [2000, "2k"],
  ["1000m", "1"],
  ["1.5Gi", "1536Mi"],
  ["0.1Gi", "107374182400m"],
  ["0Mi", "0"],
  ["129e6", "129e6"],
  ["9223372036854775807", "9223372036854775807"],
])("the quantity %s is shown as %s", (given, shown) => {
  expect(canonicalQuantity(given)).toBe(shown);
});

test("a 64-bit integer in protobuf is decoded exactly", () => {
  const field = (number: number, bytes: string): string =>
    `${String.fromCodePoint(number * 8 + 2, bytes.length)}${bytes}`;
  const type = field(1, "apps/v1") + field(2, "ControllerRevision");
  const revision = `\x18${"\xff".repeat(8)}\x7f`;
  const message = Buffer.from(`k8s\0${field(1, type)}${field(2, revision)}`, "latin1");
  expect(JSON.stringify(readProtobuf(message)["revision"])).toBe("9223372036854775807");
});
