/** Serves a filled store in memory from a process of its own, with a checkout's built packages. */

import { join } from "node:path";
import { freePorts } from "@engenho/testbed";
import { type Server, startServer } from "../etcd-face/servers.ts";
import { type Shape, snapshotFileOf } from "./objects.ts";

const faces = {
  "kube-face": { factory: "createKubeFace", healthPath: "/readyz" },
  "etcd-face": { factory: "createEtcdFace", healthPath: "/health" },
};

/** @param bin The checkout's entry point of `engenho`. */
export async function serveFilled(
  bin: string,
  face: keyof typeof faces,
  shape: Shape,
  count: number,
): Promise<Server> {
  const { factory, healthPath } = faces[face];
  const entryOf = (folder: string): string =>
    JSON.stringify(join(bin, "../../..", folder, "dist/index.js"));
  const [port] = await freePorts(1);
  // The store has only generated objects. Looking up the owner of each connection would cost more
  // than the start of a watch, and hide its growth.
  const program = `
    import { readFileSync } from "node:fs";
    import { createInMemoryBackend } from ${entryOf("sdk")};
    import { ${factory} } from ${entryOf(face)};
    const store = await createInMemoryBackend();
    await store.restore(readFileSync(${JSON.stringify(snapshotFileOf(shape, count))}));
    await ${factory}(store, { port: ${port}, allowLocalUsers: true });`;
  const args = ["--input-type=module", "--eval", program];
  return startServer(process.execPath, args, `http://127.0.0.1:${port}`, healthPath);
}
