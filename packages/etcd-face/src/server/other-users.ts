/** Answers the connections of users who are not admitted. They get only status pages. */

import { createServer as createHttp2Server, type ServerHttp2Stream } from "node:http2";
import type { Server, Socket } from "node:net";
import { BackendError } from "@engenho/sdk";
import { ownUserRefusal } from "@engenho/sdk/internal";
import { RpcError } from "../protocol/rpc-error.ts";
import { giveToHttp2 } from "./first-bytes.ts";
import { isGrpcCall, sendError } from "./grpc-calls.ts";
import {
  errorPage,
  http1PageServer,
  type Page,
  type PageHandler,
  type PageRequest,
  sendHttp2Page,
} from "./page.ts";
import { isStatusPath } from "./pages.ts";

const advice =
  "connect as that user, or start engenho serve with --tls-cert, --tls-key and --client-ca to require certificates, or with --allow-local-users to admit every user (in a program, set tls or allowLocalUsers)";

export class OtherUsers {
  readonly #http1: Server;
  readonly #http2: Server;
  readonly #onStatus: PageHandler;
  readonly #warn: (line: string) => void;

  /** @param warn Is told of each refusal, because a client may only retry in silence. */
  constructor(onStatus: PageHandler, warn: (line: string) => void) {
    this.#onStatus = onStatus;
    this.#warn = warn;
    const onPage = (request: PageRequest): Promise<Page> => this.#page(request);
    this.#http1 = http1PageServer(onPage);
    this.#http2 = createHttp2Server().on("stream", (stream: ServerHttp2Stream, headers) => {
      stream.on("error", () => {});
      if (isGrpcCall(headers)) sendError(stream, new RpcError("PermissionDenied", this.#refuse()));
      else sendHttp2Page(stream, headers, onPage);
    });
  }

  answer(socket: Socket, isHttp2: boolean): void {
    if (isHttp2) giveToHttp2(this.#http2, socket);
    else this.#http1.emit("connection", socket);
  }

  async #page(request: PageRequest): Promise<Page> {
    if (isStatusPath(request.path)) return this.#onStatus(request);
    return errorPage(403, new BackendError("permission_denied", this.#refuse()));
  }

  /** Logs the refusal, and returns its message. */
  #refuse(): string {
    const message = `${ownUserRefusal()}: ${advice}`;
    this.#warn(`refused a client, because ${message}`);
    return message;
  }
}
