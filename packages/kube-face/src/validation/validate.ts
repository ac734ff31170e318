/**
 * Validates objects as kube-apiserver does, for the common mistakes: names, required fields,
 * selectors and immutable fields.
 */

import type { InvalidField } from "../http/api-error.ts";
import type { Kind } from "../kinds/kind.ts";
import { schemaOf } from "../schema/custom-schema.ts";
import { isObject, isSame, type JsonObject, omit, plainText } from "../values/json.ts";
import { at, listAt, numberAt, objectAt } from "../values/read.ts";
import { updateChecks } from "./immutable-fields.ts";
import { checkLabelSelector } from "./label-selector.ts";
import { checkMetadata } from "./metadata.ts";
import { checkText, configKey } from "./names.ts";
import { checkIngress, checkService } from "./network.ts";
import {
  type Check,
  checkImmutable,
  checkOneOf,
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
  /** The object without its defaults. */
  readonly stored: JsonObject;
  /** Whether a CEL rule that cannot be compiled is skipped instead of being a problem. */
  readonly skipsUnsupportedRules: boolean;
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
  { subresource, isManaged, stored, skipsUnsupportedRules }: ValidationOptions,
): Promise<Validation> {
  // The code for custom kinds is loaded on first use, to keep start-up short.
  if (kind.custom !== undefined) {
    const schema = schemaOf(kind);
    if (!isObject(schema)) return { problems: [], warnings: [] };
    const { validateCustomResource } = await import("./custom/custom-resource.ts");
    return validateCustomResource(schema, object, before, skipsUnsupportedRules);
  }
  if (kind.kind === "CustomResourceDefinition") {
    const { validateDefinition } = await import("./custom/definition.ts");
    return validateDefinition(object, before, skipsUnsupportedRules);
  }
  // An object that was stored under weaker checks must still be able to lose its finalizers.
  const contentOf = (one: JsonObject): JsonObject => omit(one, "metadata", "status");
  if (before !== undefined && isSame(contentOf(object), contentOf(before))) {
    return { problems: [], warnings: [] };
  }
  const problems = newProblems(checks[kind.kind], object, before).filter(
    ({ field }) => !isBlankRestartPolicy(stored, field),
  );
  if (before === undefined || isManaged) return { problems, warnings: [] };
  const changes = updateChecks[kind.kind]?.(object, before, subresource) ?? [];
  return { problems: [...problems, ...changes], warnings: [] };
}

/** A Job may not have the default policy, but earlier releases accepted a blank one. */
function isBlankRestartPolicy(stored: JsonObject, field: string): boolean {
  return field.endsWith(".restartPolicy") && at(stored, ...field.split(".")) === "";
}

/**
 * A problem that the stored object already has does not keep it from being changed in other fields.
 */
function newProblems(
  check: Check | undefined,
  object: JsonObject,
  before: JsonObject | undefined,
): readonly InvalidField[] {
  const problems = check?.(object, before) ?? [];
  if (before === undefined || problems.length === 0) return problems;
  const identify = ({ field, message }: InvalidField): string => `${field}: ${message}`;
  const known = new Set(check?.(before, before).map(identify));
  return problems.filter((problem) => !known.has(identify(problem)));
}

function checkDataKey(object: JsonObject, field: string, key: string): readonly InvalidField[] {
  const path = `${field}[${key}]`;
  if (key === "." || key.startsWith("..")) {
    return [invalidValue(path, key, "must not be '.' or start with '..'")];
  }
  if (field === "data" && at(object, "binaryData", key) !== undefined) {
    return [invalidValue(path, key, "duplicate of key present in binaryData")];
  }
  return checkText(path, key, configKey);
}

const checkData: Check = (object, before) => {
  const fields = ["data", "binaryData"];
  const keys = fields.flatMap((field) =>
    Object.keys(objectAt(object, field)).flatMap((key) => checkDataKey(object, field, key)),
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

const accessModes = ["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"];

const checkClaim: Check = (claim) => [
  ...checkRequired(claim, "spec.accessModes", "at least 1 access mode is required"),
  ...listAt(claim, "spec", "accessModes").flatMap((mode) =>
    checkOneOf("spec.accessModes", mode, accessModes),
  ),
  ...(at(claim, "spec", "resources", "requests", "storage") === undefined
    ? [required("spec.resources[storage]")]
    : []),
];

const ruleFields = Object.entries({
  apiGroups: "resource rules must supply at least one api group",
  resources: "resource rules must supply at least one resource",
  verbs: "",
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

const checkBudget: Check = (budget) => {
  const { selector, minAvailable, maxUnavailable } = objectAt(budget, "spec");
  const problems = checkLabelSelector(selector, "spec.selector");
  if (minAvailable === undefined || maxUnavailable === undefined) return problems;
  const detail = "minAvailable and maxUnavailable cannot be both set";
  return [...problems, invalidValue("spec", { minAvailable, maxUnavailable }, detail)];
};

const checkBinding: Check = (binding, before) => checkImmutable(binding, before, "roleRef");

const checks: Readonly<Record<string, Check>> = {
  ...workloadChecks,
  ConfigMap: checkData,
  Secret: checkSecret,
  PersistentVolumeClaim: checkClaim,
  StorageClass: (object) => checkRequired(object, "provisioner"),
  HorizontalPodAutoscaler: checkAutoscaler,
  Ingress: checkIngress,
  NetworkPolicy: (policy) =>
    checkLabelSelector(at(policy, "spec", "podSelector"), "spec.podSelector"),
  PodDisruptionBudget: checkBudget,
  Service: checkService,
  Role: checkRole,
  ClusterRole: checkRole,
  RoleBinding: checkBinding,
  ClusterRoleBinding: checkBinding,
};
