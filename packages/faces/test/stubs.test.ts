/** A stub stands in for a backend everywhere but in a mix. */

import { createInMemoryBackend } from "@engenho/sdk";
import { raftStub } from "@engenho/sdk/stub";
import { expect, test } from "vitest";
import { Face, faces, Federation, mix } from "../src/index.ts";

const ref = { kind: "Pod", name: "web", namespace: "shop" };
const pod = Buffer.from("{ apiVersion: v1, kind: Pod, metadata: { name: web, namespace: shop } }");

test.each(Object.entries(faces))(
  "each verb of a %s face on a stub is unsupported, also in a federation",
  async (_, declare) => {
    await using face = new Face(declare("later"), raftStub()).start();
    const federation = new Federation({ members: [face], routing: { policy: "first" } });
    const calls = [face, federation].flatMap((store) => [
      store.apply("yaml", pod),
      store.get(ref, "yaml"),
      store.list("Pod", undefined, "yaml"),
      store.delete(ref),
      store.watch("Pod", undefined, "yaml"),
    ]);
    const results = await Promise.allSettled([
      ...calls,
      face.snapshot(),
      face.restore(new Uint8Array()),
    ]);
    for (const result of results)
      expect(result).toMatchObject({ reason: { code: "unsupported", backend: "etcd-raft" } });
  },
);

test("a mix names the stub that it refuses", async () => {
  const routes = [{ kinds: ["Pod"], backend: raftStub() }];
  await expect(mix({ routes, otherwise: await createInMemoryBackend() })).rejects.toThrow(
    "etcd-raft is a stub",
  );
});
