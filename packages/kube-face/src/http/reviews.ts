/**
 * Answers access and token reviews. There is no RBAC: a client that can connect may do everything.
 */

import { builtInKind } from "../kinds/built-in-kinds.ts";
import { typeName } from "../schema/schema.ts";
import { type JsonObject, plainText } from "../values/json.ts";
import { clientUser } from "./client-user.ts";
import type { ApiRequest } from "./exchange.ts";
import { prepareBody } from "./prepare-body.ts";
import { asObject, readBody } from "./request-body.ts";

const everything = ["*"];
const rules = {
  resourceRules: [{ verbs: everything, apiGroups: everything, resources: everything }],
  nonResourceRules: [{ verbs: everything, nonResourceURLs: everything }],
  incomplete: false,
};

const reviews: Readonly<Record<string, JsonObject>> = {
  "authorization.k8s.io/v1/selfsubjectaccessreviews": {
    kind: "SelfSubjectAccessReview",
    status: { allowed: true },
  },
  "authorization.k8s.io/v1/subjectaccessreviews": {
    kind: "SubjectAccessReview",
    status: { allowed: true },
  },
  "authorization.k8s.io/v1/localsubjectaccessreviews": {
    kind: "LocalSubjectAccessReview",
    status: { allowed: true },
  },
  "authentication.k8s.io/v1/tokenreviews": {
    kind: "TokenReview",
    status: { authenticated: false, error: "this server cannot verify tokens" },
  },
  "authorization.k8s.io/v1/selfsubjectrulesreviews": {
    kind: "SelfSubjectRulesReview",
    status: rules,
  },
  "authentication.k8s.io/v1/selfsubjectreviews": {
    kind: "SelfSubjectReview",
    status: { userInfo: clientUser },
  },
};

/** Returns the response for a review endpoint, or undefined for any other path. */
export function reviewAt(path: string): JsonObject | undefined {
  const name = path.replace(/^\/apis\//, "").replace(/\/namespaces\/[^/]+/, "");
  const review = Object.hasOwn(reviews, name) ? reviews[name] : undefined;
  if (review === undefined) return undefined;
  return { apiVersion: name.slice(0, name.lastIndexOf("/")), metadata: {}, spec: {}, ...review };
}

/** The response does not depend on the body, but a malformed one is refused. @throws ApiError */
export async function checkReview(review: JsonObject, request: ApiRequest): Promise<void> {
  const kind = builtInKind(plainText(review["kind"]));
  const body = asObject(await readBody(request, typeName(kind)));
  prepareBody(kind, body, request.query.get("fieldValidation"));
}
