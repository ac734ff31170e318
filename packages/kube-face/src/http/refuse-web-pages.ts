/** Refuses the requests of web pages. */

import type { IncomingMessage } from "node:http";
import { ApiError } from "./api-error.ts";
import { isWebSocketWatch } from "./web-sockets.ts";

const loopbackHost = /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/i;

/**
 * Keeps web pages from reaching the API through the user's browser. Browsers mark cross-site
 * requests with headers. A page can avoid those by DNS rebinding, but its own host name then
 * appears in `Host`.
 *
 * @throws ApiError
 */
export function refuseWebPages(request: IncomingMessage, isLoopback: boolean): void {
  const { headers } = request;
  const site = headers["sec-fetch-site"];
  const isSameSite = site === undefined || site === "none" || site === "same-origin";
  const hasExpectedHost = !isLoopback || loopbackHost.test(headers.host ?? "");
  // WebSocket libraries name the server itself as the origin. No page has that one: the server has
  // no pages.
  const hasNoOtherOrigin =
    headers.origin === undefined || (isWebSocketWatch(request) && isOwnOrigin(request));
  if (hasNoOtherOrigin && isSameSite && hasExpectedHost) return;
  const message =
    "requests from web pages or to other host names are refused; use a Kubernetes client and the server's own address";
  throw new ApiError(403, "Forbidden", message);
}

function isOwnOrigin({ headers, socket }: IncomingMessage): boolean {
  const own = URL.parse(`${"encrypted" in socket ? "https" : "http"}://${headers.host}`);
  return own !== null && URL.parse(headers.origin ?? "")?.origin === own.origin;
}
