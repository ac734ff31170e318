/** Validates objects as kube-apiserver does, for the common mistakes: names, required fields, selectors and immutable fields. */

import type { InvalidField } from "../http/api-error.ts";
import type { Kind } from "../kinds/kind.ts";
import { schemaOf } from "../schema/custom-schema.ts";
import { isObject, isSame, type JsonObject, omit, plainText } from "../values/json.ts";
import { at, listAt, numberAt, objectAt } from "../values/read.ts";
import { updateChecks } from "./immutable-fields.ts";
import { checkMetadata } from "./metadata.ts";
import { checkText, configKey } from "./names.ts";
import { checkIngress, checkService } from "./network.ts";
import {
  type Check,
  checkImmutable,
  checkRequired,
  forbiddenField,
  invalidValue,
  required,
  tooLong,
  type Validation,
} from "./problems.ts";
import { workloadChecks } from "./workloads.ts";

export interface ValidationOptions {
  readonly subresource: string | undefined;
  /** Whether a system runs the object. That system decides which fields can change. */
  readonly isManaged: boolean;
}

/**
 * @param object The object with its defaults.
 * @param before The object that it replaces.
 */
export async function validate(
  kind: Kind,
  object: JsonObject,
  before: JsonObject | undefined,
  options: ValidationOptions,
): Promise<Validation> {
  const { problems, warnings } = await validateContent(kind, object, before, options);
  return { problems: [...checkMetadata(kind, object, before), ...problems], warnings };
}

async function validateContent(
  kind: Kind,
  object: JsonObject,
  before: JsonObject | undefined,
  { subresource, isManaged }: ValidationOptions,
): Promise<Validation> {
  // The code for custom kinds is loaded on first use, to keep start-up short.
  if (kind.custom !== undefined) {
    const schema = schemaOf(kind);
    if (!isObject(schema)) return { problems: [], warnings: [] };
    const { validateCustomResource } = await import("./custom/custom-resource.ts");
    return validateCustomResource(schema, object, before);
  }
  if (kind.kind === "CustomResourceDefinition") {
    const { validateDefinition } = await import("./custom/definition.ts");
    return validateDefinition(object, before);
  }
  // An object that was stored under weaker checks must still be able to lose its finalizers.
  const contentOf = (one: JsonObject): JsonObject => omit(one, "metadata", "status");
  if (before !== undefined && isSame(contentOf(object), contentOf(before))) {
    return { problems: [], warnings: [] };
  }
  const problems = checks[kind.kind]?.(object, before) ?? [];
  if (before === undefined || isManaged) return { problems, warnings: [] };
  const changes = updateChecks[kind.kind]?.(object, before, subresource) ?? [];
  return { problems: [...problems, ...changes], warnings: [] };
}

const checkData: Check = (object, before) => {
  const fields = ["data", "binaryData"];
  const keys = fields.flatMap((field) =>
    Object.keys(objectAt(object, field)).flatMap((key) =>
      checkText(`${field}[${key}]`, key, configKey),
    ),
  );
  const isImmutable = at(before, "immutable") === true;
  const changed = fields.filter((field) => !isSame(object[field], before?.[field]));
  const frozen = isImmutable ? changed.map((field) => forbiddenField(field, frozenDetail)) : [];
  const isUnfrozen = isImmutable && object["immutable"] !== true;
  const flag = isUnfrozen ? [forbiddenField("immutable", frozenDetail)] : [];
  return [...keys, ...flag, ...frozen, ...(changed.length > 0 ? checkSize(object) : [])];
};
const frozenDetail = "field is immutable when `immutable` is set";

const maxDataBytes = 1024 * 1024;

function checkSize(object: JsonObject): readonly InvalidField[] {
  const isSecret = object["kind"] === "Secret";
  const bytes = (field: string, encoding: BufferEncoding): number =>
    Object.values(objectAt(object, field)).reduce<number>(
      (sum, value) => sum + Buffer.byteLength(plainText(value), encoding),
      0,
    );
  const total = bytes("data", isSecret ? "base64" : "utf8") + bytes("binaryData", "base64");
  return total <= maxDataBytes ? [] : [tooLong(isSecret ? "data" : "[]", maxDataBytes)];
}

const secretKeys = new Map([
  ["kubernetes.io/tls", ["tls.crt", "tls.key"]],
  ["kubernetes.io/dockerconfigjson", [".dockerconfigjson"]],
  ["kubernetes.io/ssh-auth", ["ssh-privatekey"]],
]);

const checkSecret: Check = (secret, before) => [
  ...checkImmutable(secret, before, "type"),
  ...checkData(secret, before),
  ...(secretKeys.get(plainText(secret["type"])) ?? [])
    .filter((key) => at(secret, "data", key) === undefined)
    .map((key) => required(`data[${key}]`)),
];

const checkClaim: Check = (claim) => [
  ...checkRequired(claim, "spec.accessModes", "at least 1 access mode is required"),
  ...(at(claim, "spec", "resources", "requests", "storage") === undefined
    ? [required("spec.resources[storage]")]
    : []),
];

const ruleFields = Object.entries({
  verbs: "verbs must contain at least one value",
  apiGroups: "resource rules must supply at least one api group",
  resources: "resource rules must supply at least one resource",
});

const checkRole: Check = (role) =>
  listAt(role, "rules").flatMap((rule, index) =>
    ruleFields
      .filter(([name]) => name === "verbs" || at(rule, "nonResourceURLs") === undefined)
      .filter(([name]) => listAt(rule, name).length === 0)
      .map(([name, detail]) => required(`rules[${index}].${name}`, detail)),
  );

const checkAutoscaler: Check = (autoscaler) => {
  const most = numberAt(autoscaler, "spec", "maxReplicas");
  if (most >= numberAt(autoscaler, "spec", "minReplicas")) return [];
  return [invalidValue("spec.maxReplicas", most, "must be greater than or equal to `minReplicas`")];
};

const checkBinding: Check = (binding, before) =>
  before === undefined || isSame(before["roleRef"], binding["roleRef"])
    ? []
    : [invalidValue("roleRef", binding["roleRef"] ?? null, "cannot change roleRef")];

const checks: Readonly<Record<string, Check>> = {
  ...workloadChecks,
  ConfigMap: checkData,
  Secret: checkSecret,
  PersistentVolumeClaim: checkClaim,
  StorageClass: (object) => checkRequired(object, "provisioner"),
  HorizontalPodAutoscaler: checkAutoscaler,
  Ingress: checkIngress,
  Service: checkService,
  Role: checkRole,
  ClusterRole: checkRole,
  RoleBinding: checkBinding,
  ClusterRoleBinding: checkBinding,
};
