/** The child process that runs both servers of the GET benchmark. */

import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createKubeFace } from "@engenho/kube-face";
import { createInMemoryBackend } from "@engenho/sdk";

const store = await createInMemoryBackend();
const manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { key: value }\n";
await store.apply("yaml", new TextEncoder().encode(manifest));
const { url } = await createKubeFace(store);
const face = `${url}/api/v1/namespaces/default/configmaps/a`;
const bytes = await (await fetch(face)).text();

const server = createServer((_, response) => {
  response.writeHead(200, { "content-type": "application/json" }).end(bytes);
});
server.listen(0, "127.0.0.1", () => {
  const { port } = server.address() as AddressInfo;
  process.send?.({ face, bare: `http://127.0.0.1:${port}/` });
});
