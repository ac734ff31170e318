/**
 * Requests and responses as the handlers see them, whether they travel over HTTP or stay in the
 * process.
 */

import type { Writable } from "node:stream";
import type { Monitor } from "@engenho/sdk/internal";
import type { Cleaner } from "../resources/cleaner.ts";
import type { ObjectStore } from "../resources/object-store.ts";
import type { JsonObject } from "../values/json.ts";
import type { Controllers } from "../workloads/controllers.ts";

export interface ApiContext {
  readonly store: ObjectStore;
  readonly cleaner: Cleaner;
  readonly controllers: Controllers;
  readonly monitor: Monitor;
  /** Whether a response may have paths of this machine. Never for a client on the network. */
  readonly showsThrowPlaces?: boolean;
}

export interface ApiRequest {
  readonly method: string;
  /** Without a trailing slash. */
  readonly path: string;
  readonly query: URLSearchParams;
  /** @param name In lower case. */
  readonly header: (name: string) => string | undefined;
  /** @throws ApiError If the body is too large. */
  readonly bytes: () => Promise<Uint8Array>;
}

export interface ApiResponse {
  readonly code: number;
  /** A function streams the body, as for a watch. */
  readonly body: string | Uint8Array | ((output: Writable) => void);
  readonly contentType: string;
  readonly warnings?: readonly string[];
}

export function jsonResponse(
  code: number,
  body: JsonObject,
  warnings: readonly string[] = [],
): ApiResponse {
  return { code, body: `${JSON.stringify(body)}\n`, contentType: "application/json", warnings };
}

export function textResponse(code: number, body: string): ApiResponse {
  return { code, body, contentType: "text/plain; charset=utf-8" };
}

export const successStatus: JsonObject = {
  kind: "Status",
  apiVersion: "v1",
  metadata: {},
  status: "Success",
};

/**
 * Reads a boolean parameter as kube-apiserver does: any value but `false` and `0` is true, in any
 * letter case.
 */
export function isTrue(query: URLSearchParams, name: string): boolean {
  const value = query.get(name)?.toLowerCase();
  return value !== undefined && value !== "false" && value !== "0";
}
