/** A manifest or a snapshot is only data: it runs no code, and gives a driver no path. */

import { expect, test } from "vitest";
import {
  createInMemoryBackend,
  encodeEnvelope,
  encodeSnapshot,
  readYaml,
} from "../../../src/index.ts";

test.for(["kind", "namespace", "name"])("a %s with .. is refused by every write", async (field) => {
  await using store = await createInMemoryBackend();
  const payload = Buffer.from("{}");
  const kept = { kind: "Pod", namespace: "default", name: "a" };
  await store.apply("native", encodeEnvelope({ ref: kept, payload }));
  const before = await store.snapshot();

  const ref = { ...kept, [field]: "z/../../b" };
  const envelope = encodeEnvelope({ ref, payload });
  const refusal = { message: expect.stringContaining("traversal"), outcome: "none" };
  await expect(store.apply("native", envelope)).rejects.toMatchObject(refusal);
  await expect(store.delete(ref)).rejects.toMatchObject(refusal);
  await expect(store.restore(encodeSnapshot([{ ref, envelope }]))).rejects.toMatchObject(refusal);
  expect(await store.snapshot()).toEqual(before);
});

test.for(["!!js/function", "!!js/eval", "!include"])(
  "a value with the tag %s stays text",
  (tag) => {
    expect(readYaml(Buffer.from(`a: ${tag} 1 + 1`))).toEqual(new Map([["a", "1 + 1"]]));
  },
);
