/** Validates the options of requests that write. */

import { checkOneOf, forbiddenField, tooLong, unsupported } from "../validation/problems.ts";
import { ApiError, type InvalidField } from "./api-error.ts";
import type { ApiRequest } from "./exchange.ts";

const maxManagerBytes = 128;

const optionKinds: Readonly<Record<string, string>> = {
  POST: "CreateOptions",
  PUT: "UpdateOptions",
  PATCH: "PatchOptions",
};

/** @throws ApiError */
export function checkWriteOptions({ method, query }: ApiRequest, isApply: boolean): void {
  const dryRun = query.getAll("dryRun");
  const validations = ["", "Ignore", "Strict", "Warn"];
  const problems = [
    ...checkOneOf("fieldValidation", query.get("fieldValidation") ?? "", validations),
  ];
  if (dryRun.some((value) => value !== "All"))
    problems.push(unsupported("dryRun", dryRun, ["All"]));
  if (Buffer.byteLength(query.get("fieldManager") ?? "") > maxManagerBytes) {
    problems.push(tooLong("fieldManager", maxManagerBytes));
  }
  if (method === "PATCH" && !isApply && query.has("force")) {
    problems.push(forbiddenField("force", "may not be specified for non-apply patch"));
  }
  checkOptions(optionKinds[method] ?? "", problems);
}

/** @throws ApiError If there is a problem. */
export function checkOptions(kind: string, [first]: readonly InvalidField[]): void {
  if (first === undefined) return;
  const message = `${kind}.meta.k8s.io "" is invalid: ${first.field}: ${first.message}`;
  throw new ApiError(422, "Invalid", message);
}
