/** A backup whose end is missing says so, wherever it was cut. */

import { decodeSnapshot, encodeEnvelope, encodeSnapshot } from "@engenho/sdk";
import { decodeSnapshotFile } from "@engenho/sdk/internal";
import { expect, test } from "vitest";

test("every prefix of a snapshot file is called incomplete", () => {
  const refs = ["a", "b", "c"].map((name) => ({ kind: "Node", name }));
  const whole = encodeSnapshot(
    refs.map((ref) => ({ ref, envelope: encodeEnvelope({ ref, payload: Uint8Array.of(1) }) })),
  );
  for (let length = 0; length < whole.length; length++) {
    const read = (): unknown => decodeSnapshot(decodeSnapshotFile(whole.subarray(0, length)).bytes);
    expect(read).toThrow("the snapshot is incomplete");
  }
});
