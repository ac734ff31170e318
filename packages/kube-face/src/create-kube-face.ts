/** Serves a store as a Kubernetes API. */

import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import type { StoreBackend } from "@engenho/sdk";
import { allowHalfOpen, listenError } from "@engenho/sdk/internal";
import { openApi } from "./create-kube-api.ts";
import { accessOf, authenticate } from "./http/authenticate.ts";
import { refuseWebPages } from "./http/refuse-web-pages.ts";
import { refuse } from "./http/route.ts";
import { sendHttp } from "./http/transport.ts";
import { isWebSocketWatch, responseOn, serveWebSocket } from "./http/web-sockets.ts";
import { checkOptions, isLoopback, type KubeFaceOptions } from "./kube-face-options.ts";
import { kubeconfigOf } from "./kubeconfig.ts";

/** A Kubernetes API server that is listening on a port. */
export interface KubeFace extends AsyncDisposable {
  /**
   * The value for `kubectl --server`, such as `http://127.0.0.1:8001`. Append paths to it: on macOS
   * and Windows, it ends in a secret unless `token` or `allowLocalUsers` is set.
   */
  readonly url: string;
  /**
   * A complete kubeconfig, including the token. If `host` is a wildcard such as `0.0.0.0`, replace
   * it in `server` with a name that remote clients can reach.
   */
  readonly kubeconfig: string;
  /** Closes every connection. The store stays open. Safe to call more than once. */
  close(): Promise<void>;
}

/**
 * Serves the store to kubectl and other Kubernetes clients, and resolves once the server is
 * listening. By default it admits only this process's user and root. Clients also see what is
 * written to the store directly.
 *
 * @throws TypeError If the options are invalid or unsafe.
 * @throws BackendError `conflict` if the port is in use, `permission_denied`, `unavailable`.
 * @example
 * const face = await createKubeFace(store, { port: 8001 });
 * console.log(`kubectl --server ${face.url} get pods`);
 */
export async function createKubeFace(
  backend: StoreBackend,
  options: KubeFaceOptions = {},
): Promise<KubeFace> {
  checkOptions(options);
  const { port = 0, host = "127.0.0.1", tls, token } = options;
  const access = await accessOf(options);
  const { api, context } = await openApi(backend, options);
  const admit = async (
    request: IncomingMessage,
    respond: () => ServerResponse,
  ): Promise<boolean> => {
    try {
      await authenticate(request, access);
      refuseWebPages(request, isLoopback(host));
      return true;
    } catch (error) {
      sendHttp(refuse(context, request, error), request, respond());
      return false;
    }
  };
  const listener = (request: IncomingMessage, response: ServerResponse): void => {
    admit(request, () => response)
      .then((isAdmitted) => {
        if (isAdmitted) api.handle(request, response);
      })
      .catch(() => response.destroy());
  };
  const settings = { shouldUpgradeCallback: isWebSocketWatch };
  // An import of node:http would also load Node's WebSocket client, which takes 10 MB.
  const server: Server =
    tls === undefined
      ? process.getBuiltinModule("node:http").createServer(settings, listener)
      : process.getBuiltinModule("node:https").createServer({ ...tls, ...settings }, listener);
  allowHalfOpen(server);
  server.on("upgrade", (request, socket, head) => {
    // Node no longer handles the errors of this socket.
    socket.on("error", () => socket.destroy());
    admit(request, () => responseOn(request, socket))
      .then(async (isAdmitted) => {
        if (isAdmitted) await serveWebSocket(context, request, socket, head);
      })
      .catch(() => socket.destroy());
  });
  // Clients keep idle connections longer than Node's default, and would send requests on closed
  // ones.
  server.keepAliveTimeout = 120_000;
  // Node tracks a TLS connection only after its handshake, so close() needs its own list.
  const sockets = new Set<Socket>();
  server.on("connection", (socket: Socket) => {
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket));
  });
  const close = async (): Promise<void> => {
    await api.close();
    for (const socket of sockets) socket.destroy();
    if (server.listening) await new Promise((resolve) => server.close(resolve));
  };
  try {
    await context.store.followAllKinds();
    await listen(server, port, host);
  } catch (error) {
    await close();
    throw error;
  }
  const { port: boundPort } = server.address() as AddressInfo;
  const name = host.includes(":") ? `[${host}]` : host;
  const path = access.by === "path" ? access.secretPath : "";
  const url = `${tls === undefined ? "http" : "https"}://${name}:${boundPort}${path}`;
  return {
    url,
    kubeconfig: kubeconfigOf({
      url,
      cert: tls?.cert,
      token,
      namespace: backend.capabilities.defaultNamespace,
    }),
    close,
    [Symbol.asyncDispose]: close,
  };
}

function listen(server: Server, port: number, host: string): Promise<void> {
  return new Promise((resolve, reject) => {
    // A later error, such as a lack of file descriptors, affects only one connection.
    server.on("error", (error) => reject(listenError(error, port, host)));
    server.listen(port, host, resolve);
  });
}
