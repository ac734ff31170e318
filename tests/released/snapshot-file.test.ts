/** A snapshot file that the command of 0.4.0 wrote still matches its hash. */

import { decodeSnapshot } from "@engenho/sdk";
import { decodeSnapshotFile } from "@engenho/sdk/internal";
import { expect, test } from "vitest";

const file = Buffer.from(
  `gYKkZGhhc2hYIOf24FtoC5g2Peg44mZZUvHaONRGRqKkYEumiBXW+bcXZGtpbmRpQ29uZmlnTWFwZG5hbWVhYWlu
  YW1lc3BhY2VnZGVmYXVsdFiMo2NyZWajZGtpbmRpQ29uZmlnTWFwZG5hbWVhYWluYW1lc3BhY2VnZGVmYXVsdGZm
  b3JtYXRkeWFtbGdwYXlsb2FkWEhhcGlWZXJzaW9uOiB2MQpraW5kOiBDb25maWdNYXAKbWV0YWRhdGE6IHtuYW1l
  OiBhfQpkYXRhOiB7Y29sb3VyOiBibHVlfQo=`,
  "base64",
);

test("a file with a hash is verified and decoded", () => {
  const { hash, bytes } = decodeSnapshotFile(file);
  expect(hash).toBe("matches");
  expect(decodeSnapshot(bytes).map(({ ref }) => ref)).toEqual([
    { kind: "ConfigMap", name: "a", namespace: "default" },
  ]);
});
