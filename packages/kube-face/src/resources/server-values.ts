/** Decides the values that only the server may set, whatever the client has sent for them. */

import type { CachedObject } from "../cache/cached-object.ts";
import { nameLabel, templateGenerationKey } from "../defaults/kind-defaults.ts";
import { badRequest } from "../http/api-error.ts";
import { clientUser } from "../http/client-user.ts";
import { isSame, type JsonObject, omit, pick, withMetadata } from "../values/json.ts";
import { at, numberAt, objectAt, textAt } from "../values/read.ts";
import { shownObject } from "./shown-object.ts";
import { type WriteRequest, writesStatus } from "./write-request.ts";

type Rule = (
  stored: JsonObject,
  request: WriteRequest,
  current: CachedObject | undefined,
) => JsonObject;

/** @param stored The manifest to store, with its generation. @throws ApiError */
export function withServerValues(
  stored: JsonObject,
  request: WriteRequest,
  current: CachedObject | undefined,
): JsonObject {
  const { kind } = request;
  const rule = kind.custom === undefined ? rules[kind.kind] : undefined;
  return rule?.(stored, request, current) ?? stored;
}

/** The number counts the changes of the template. The controller keeps every Pod that has it. */
const withTemplateGeneration: Rule = (stored, { kind }, current) => {
  const numberIn = (object: JsonObject | undefined): string | undefined =>
    textAt(object, "metadata", "annotations", templateGenerationKey);
  const before = current && shownObject(kind, current);
  const sent = numberIn(stored);
  if (sent !== undefined && sent !== numberIn(before) && integerIn(sent) === undefined) {
    throw badRequest(`the annotation ${templateGenerationKey} must be an integer, or be left out`);
  }
  const generation = String(numberAt(stored, "metadata", "generation") || 1);
  let number = numberIn(before) ?? sent ?? generation;
  if (current === undefined) {
    const given = integerIn(number) ?? 1n;
    number = String(given < 1n ? 1n : given);
  } else {
    const after = shownObject(kind, { ...current, stored });
    if (!isSame(at(after, "spec", "template"), at(before, "spec", "template")))
      number = String((integerIn(number) ?? BigInt(generation)) + 1n);
  }
  // Without the annotation, a read shows the generation.
  if (sent === undefined && number === generation) return stored;
  const annotations = objectAt(stored, "metadata", "annotations");
  return withMetadata(stored, { annotations: { ...annotations, [templateGenerationKey]: number } });
};

function integerIn(text: string): bigint | undefined {
  return /^[+-]?\d{1,18}$/.test(text) ? BigInt(text) : undefined;
}

/** A read shows the right label in any case. This keeps a wrong one out of snapshots and files. */
const withOwnName: Rule = (stored, { name }) => {
  const labels = objectAt(stored, "metadata", "labels");
  if (labels[nameLabel] === undefined) return stored;
  return withMetadata(stored, { labels: { ...labels, [nameLabel]: name } });
};

const withoutStaleAddress: Rule = (stored, request) => {
  const isStale =
    !writesStatus(request) &&
    at(stored, "spec", "type") !== "LoadBalancer" &&
    at(stored, "status", "loadBalancer", "ingress") !== undefined;
  if (!isStale) return stored;
  return { ...stored, status: omit(objectAt(stored, "status"), "loadBalancer") };
};

const requesterFields = ["username", "uid", "groups", "extra"];

/** Approvers trust these fields to say who has asked for the certificate. */
const withRequester: Rule = (stored, { isRestored }, current) => {
  if (isRestored === true) return stored;
  const requester =
    current === undefined ? clientUser : pick(objectAt(current.stored, "spec"), ...requesterFields);
  return {
    ...stored,
    spec: { ...omit(objectAt(stored, "spec"), ...requesterFields), ...requester },
  };
};

const rules: Readonly<Record<string, Rule>> = {
  CertificateSigningRequest: withRequester,
  DaemonSet: withTemplateGeneration,
  Namespace: withOwnName,
  Service: withoutStaleAddress,
};
