/** Refuses what a cluster would refuse, where people meet it: names, labels, required fields, selectors. */

import type { InvalidField } from "../http/api-error.ts";
import type { Kind } from "../kinds/kind.ts";
import { schemaOf } from "../schema/custom-schema.ts";
import { isSame, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, numberAt, objectAt, textAt } from "../values/read.ts";
import { checkCustom } from "./custom-object.ts";
import { checkMetadata, checkText, configKey } from "./names.ts";
import { checkIngress, checkService } from "./network.ts";
import {
  type Check,
  checkImmutable,
  checkRequired,
  forbiddenField,
  invalidValue,
  required,
} from "./problems.ts";
import { workloadChecks } from "./workloads.ts";

/**
 * @param object With its defaults.
 * @param before What it replaces.
 */
export function validate(
  kind: Kind,
  object: JsonObject,
  before: JsonObject | undefined,
): readonly InvalidField[] {
  const own =
    kind.custom === undefined
      ? checks[kind.kind]?.(object, before)
      : checkCustom(object, before, schemaOf(kind));
  return [...checkMetadata(kind, object), ...(own ?? [])];
}

const checkData: Check = (object, before) => {
  const fields = ["data", "binaryData"];
  const keys = fields.flatMap((field) =>
    Object.keys(objectAt(object, field)).flatMap((key) =>
      checkText(`${field}[${key}]`, key, configKey),
    ),
  );
  const isFixed = at(before, "immutable") === true;
  const changed = fields.filter((field) => !isSame(object[field], before?.[field]));
  const frozen = isFixed ? changed.map((field) => forbiddenField(field, frozenDetail)) : [];
  return [...keys, ...frozen, ...(changed.length > 0 ? checkSize(object) : [])];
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
  if (bytes("data", isSecret ? "base64" : "utf8") + bytes("binaryData", "base64") <= maxDataBytes)
    return [];
  const message = `Too long: may not be more than ${maxDataBytes} bytes`;
  return [{ field: isSecret ? "data" : "[]", reason: "FieldValueTooLong", message }];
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

const checkDefinition: Check = (definition) => {
  const name = textAt(definition, "metadata", "name") ?? "";
  const expected = `${textAt(definition, "spec", "names", "plural")}.${textAt(definition, "spec", "group")}`;
  return name === expected
    ? []
    : [invalidValue("metadata.name", name, 'must be spec.names.plural+"."+spec.group')];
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
  CustomResourceDefinition: checkDefinition,
  Ingress: checkIngress,
  Service: checkService,
  Role: checkRole,
  ClusterRole: checkRole,
  RoleBinding: checkBinding,
  ClusterRoleBinding: checkBinding,
};
