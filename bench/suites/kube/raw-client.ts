/** A minimal `node:http2` client: one connection, and only the status is checked. */

import { once } from "node:events";
import { type ClientHttp2Stream, connect } from "node:http2";
import { controlPlane } from "./server.ts";

export interface RawClient {
  /** Applies a manifest by server-side apply. */
  apply(name: string, body: Uint8Array): Promise<void>;
  get(name: string): Promise<void>;
  /** The lines of a watch of a store's ConfigMaps. */
  watch(store: string): Promise<ClientHttp2Stream>;
  close(): void;
}

const path = "/api/v1/namespaces/default/configmaps";

export async function openRawClient(): Promise<RawClient> {
  const { endpoint, token, ca } = await controlPlane();
  const session = connect(endpoint, { ca });
  await once(session, "connect");
  const headers = { authorization: `Bearer ${token}`, accept: "application/json" };
  const send = (method: string, place: string, body?: Uint8Array): Promise<void> =>
    new Promise((resolve, reject) => {
      const type = { "content-type": "application/apply-patch+yaml" };
      const stream = session.request({
        ":method": method,
        ":path": place,
        ...headers,
        ...(body === undefined ? {} : type),
      });
      let status = 0;
      stream.on("response", (response) => (status = response[":status"] ?? 0));
      stream.on("data", () => {});
      stream.on("error", reject);
      stream.on("end", () => (status < 300 ? resolve() : reject(new Error(`status ${status}`))));
      stream.end(body);
    });
  return {
    apply: (name, body) => send("PATCH", `${path}/${name}?fieldManager=bench&force=true`, body),
    get: (name) => send("GET", `${path}/${name}`),
    async watch(store) {
      const query = `watch=1&labelSelector=engenho.dev/store=${store}`;
      const stream = session.request({ ":path": `${path}?${query}`, ...headers });
      await once(stream, "response");
      return stream;
    },
    close: () => session.destroy(),
  };
}
