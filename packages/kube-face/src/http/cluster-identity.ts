/**
 * A store reaches its cluster as one user. It can neither act as another, nor say what the cluster
 * would allow.
 */

import { ApiError } from "./api-error.ts";
import type { ApiRequest } from "./exchange.ts";

/** kube-apiserver refuses `Impersonate-Extra-*` without the first. */
const impersonationHeaders = ["impersonate-user", "impersonate-group", "impersonate-uid"];

/** @throws ApiError If the request would act with other rights than it asks for. */
export function refuseImpersonation({ header }: ApiRequest): void {
  if (impersonationHeaders.every((name) => header(name) === undefined)) return;
  const message =
    "this server reaches its cluster with its own rights, and cannot act as another user: send a request with --as to the cluster directly";
  throw new ApiError(403, "Forbidden", message);
}

export function reviewRefusal(): ApiError {
  const message =
    "only the cluster behind this store knows who may do what: send this review to the cluster directly";
  return new ApiError(405, "MethodNotAllowed", message);
}
