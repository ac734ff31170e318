/** Decides which clients may reach the API. */

import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import {
  canReadOwners,
  isHealthPath,
  isOwnUserOrRoot,
  ownUserRefusal,
} from "@engenho/sdk/internal";
import type { KubeFaceOptions } from "../kube-face-options.ts";
import { ApiError } from "./api-error.ts";

/** How a server recognizes its clients. */
export type Access =
  | { readonly by: "token"; readonly token: string }
  | { readonly by: "owner" }
  | { readonly by: "path"; readonly secretPath: string }
  | { readonly by: "nothing" };

/** @throws BackendError If no port of the host can be opened. */
export async function accessOf(options: KubeFaceOptions): Promise<Access> {
  const { host = "127.0.0.1", port = 0, token, allowLocalUsers } = options;
  if (token !== undefined) return { by: "token", token };
  if (allowLocalUsers === true) return { by: "nothing" };
  if (await canReadOwners(host, port)) return { by: "owner" };
  // A token would need TLS, and `fetch(face.url)` could send neither.
  return { by: "path", secretPath: `/${randomBytes(24).toString("hex")}` };
}

/**
 * Removes a secret path from `request.url`, so that neither the router nor the log sees it.
 *
 * @throws ApiError
 */
export async function authenticate(request: IncomingMessage, access: Access): Promise<void> {
  const url = request.url ?? "";
  const [path = ""] = url.split("?", 1);
  if (isHealthPath(path) || (path === "/metrics" && access.by !== "token")) return;
  switch (access.by) {
    case "token": {
      const [, sent = ""] = /^bearer +(.*)$/i.exec(request.headers.authorization ?? "") ?? [];
      if (isSame(sent, access.token)) return;
      throw new ApiError(401, "Unauthorized", "Unauthorized");
    }
    case "owner": {
      if (await isOwnUserOrRoot(request.socket)) return;
      const fix =
        "connect as that user, or start engenho serve with --secure and share its kubeconfig (in a program, set tls and token)";
      throw new ApiError(403, "Forbidden", `${ownUserRefusal()}: ${fix}`);
    }
    case "path": {
      const { secretPath } = access;
      if (!isSame(url.slice(0, secretPath.length), secretPath)) {
        const message =
          "the path does not start with this server's secret: use the whole of face.url, or face.kubeconfig";
        throw new ApiError(403, "Forbidden", message);
      }
      request.url = url.slice(secretPath.length);
      return;
    }
    case "nothing":
      return;
  }
}

/** Compares hashes in constant time, so that timing reveals neither the secret nor its length. */
function isSame(sent: string, secret: string): boolean {
  const hash = (text: string): Buffer => createHash("sha256").update(text).digest();
  return timingSafeEqual(hash(sent), hash(secret));
}
