/** Validates a Pod spec, in a Pod or in a template. */

import type { InvalidField } from "../http/api-error.ts";
import type { Json } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { checkContainer } from "./containers.ts";
import { checkLabels, checkText, dnsLabel, subdomain } from "./names.ts";
import {
  checkOneOf,
  checkUnique,
  duplicate,
  forbiddenField,
  invalidValue,
  required,
  type Problems,
} from "./problems.ts";

/**
 * @param claims The names of a StatefulSet's claim templates, which containers can mount like
 *   volumes.
 */
export function checkPodSpec(
  spec: Json | undefined,
  path: string,
  claims: readonly string[] = [],
): readonly InvalidField[] {
  const volumes = listAt(spec, "volumes");
  const mountable = new Set([...claims, ...volumes.flatMap((one) => textAt(one, "name") ?? [])]);
  const restartPolicies = ["Always", "OnFailure", "Never"];
  const dnsPolicies = ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"];
  const account = textAt(spec, "serviceAccountName");
  return [
    ...checkVolumes(volumes, `${path}.volumes`),
    ...checkContainers(spec, path, mountable),
    ...checkOneOf(`${path}.restartPolicy`, at(spec, "restartPolicy"), restartPolicies),
    ...checkOneOf(`${path}.dnsPolicy`, at(spec, "dnsPolicy"), dnsPolicies),
    ...checkLabels(at(spec, "nodeSelector"), `${path}.nodeSelector`),
    ...(account === undefined ? [] : checkText(`${path}.serviceAccountName`, account, subdomain)),
    ...checkTolerations(listAt(spec, "tolerations"), `${path}.tolerations`),
  ];
}

function checkItemName(item: Json, field: string): readonly InvalidField[] {
  const name = textAt(item, "name");
  return name === undefined ? [required(field)] : checkText(field, name, dnsLabel);
}

/** The field that each common type of volume must have. */
const requiredVolumeFields = new Map([
  ["configMap", "name"],
  ["hostPath", "path"],
  ["persistentVolumeClaim", "claimName"],
  ["secret", "secretName"],
]);

function* checkVolumes(volumes: readonly Json[], listPath: string): Problems {
  yield* checkUnique(volumes, listPath, "name");
  for (const [index, volume] of volumes.entries()) {
    const path = `${listPath}[${index}]`;
    yield* checkItemName(volume, `${path}.name`);
    const [type = "", second] = Object.keys(objectAt(volume)).filter((key) => key !== "name");
    const field = requiredVolumeFields.get(type);
    if (field !== undefined && textAt(volume, type, field) === undefined) {
      yield required(`${path}.${type}.${field}`);
    }
    if (second !== undefined) {
      yield forbiddenField(`${path}.${second}`, "may not specify more than 1 volume type");
    }
  }
}

function* checkContainers(
  spec: Json | undefined,
  specPath: string,
  mountable: ReadonlySet<string>,
): Problems {
  if (listAt(spec, "containers").length === 0) yield required(`${specPath}.containers`);
  const names = new Set<string>();
  for (const field of ["containers", "initContainers"]) {
    for (const [index, container] of listAt(spec, field).entries()) {
      const path = `${specPath}.${field}[${index}]`;
      const name = textAt(container, "name") ?? "";
      yield* checkItemName(container, `${path}.name`);
      if (name !== "" && names.has(name)) yield duplicate(`${path}.name`, name);
      names.add(name);
      yield* checkContainer(container, path, mountable);
    }
  }
}

function* checkTolerations(tolerations: readonly Json[], listPath: string): Problems {
  const effects = ["NoSchedule", "PreferNoSchedule", "NoExecute"];
  for (const [index, toleration] of tolerations.entries()) {
    const path = `${listPath}[${index}]`;
    const operator = at(toleration, "operator");
    const value = textAt(toleration, "value");
    yield* checkOneOf(`${path}.operator`, operator, ["Equal", "Exists"]);
    if (operator === "Exists" && value !== undefined) {
      const detail = "value must be empty when `operator` is 'Exists'";
      yield invalidValue(`${path}.operator`, value, detail);
    }
    yield* checkOneOf(`${path}.effect`, at(toleration, "effect"), effects);
  }
}
