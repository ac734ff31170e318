/** Validates a Pod spec, in a Pod or in a template. */

import type { InvalidField } from "../http/api-error.ts";
import { type Json, plainText } from "../values/json.ts";
import { amountOf } from "../values/quantity.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { checkText, dnsLabel } from "./names.ts";
import { checkOneOf, duplicate, forbiddenField, invalidValue, required } from "./problems.ts";

const maxPortNameLength = 15;
const probeHandlers = ["exec", "httpGet", "tcpSocket", "grpc"];

export function checkPort(field: string, port: Json | undefined): readonly InvalidField[] {
  if (port === undefined) return [required(field)];
  if (typeof port !== "number" || (port >= 1 && port <= 65_535)) return [];
  return [invalidValue(field, port, "must be between 1 and 65535, inclusive")];
}

/** @param claims The names of a StatefulSet's claim templates, which containers can mount like volumes. */
export function checkPodSpec(
  spec: Json | undefined,
  path: string,
  claims: readonly string[] = [],
): readonly InvalidField[] {
  const volumes = listAt(spec, "volumes");
  const mountable = new Set([...claims, ...volumes.flatMap((one) => textAt(one, "name") ?? [])]);
  const restartPolicies = ["Always", "OnFailure", "Never"];
  return [
    ...volumes.flatMap((volume, index) => checkItemName(volume, `${path}.volumes[${index}].name`)),
    ...(listAt(spec, "containers").length === 0 ? [required(`${path}.containers`)] : []),
    ...["containers", "initContainers"].flatMap((field) => [
      ...checkContainers(listAt(spec, field), `${path}.${field}`, mountable),
    ]),
    ...checkOneOf(`${path}.restartPolicy`, at(spec, "restartPolicy"), restartPolicies),
  ];
}

function checkItemName(item: Json, field: string): readonly InvalidField[] {
  const name = textAt(item, "name");
  return name === undefined ? [required(field)] : checkText(field, name, dnsLabel);
}

function* checkContainers(
  containers: readonly Json[],
  listPath: string,
  mountable: ReadonlySet<string>,
): Generator<InvalidField> {
  const names = new Set<string>();
  for (const [index, container] of containers.entries()) {
    const path = `${listPath}[${index}]`;
    const name = textAt(container, "name") ?? "";
    yield* checkItemName(container, `${path}.name`);
    if (name !== "" && names.has(name)) yield duplicate(`${path}.name`, name);
    names.add(name);
    if (textAt(container, "image") === undefined) yield required(`${path}.image`);
    yield* checkPorts(listAt(container, "ports"), `${path}.ports`);
    yield* checkEnv(listAt(container, "env"), `${path}.env`);
    yield* checkMounts(listAt(container, "volumeMounts"), `${path}.volumeMounts`, mountable);
    const pullPolicies = ["Always", "IfNotPresent", "Never"];
    yield* checkOneOf(`${path}.imagePullPolicy`, at(container, "imagePullPolicy"), pullPolicies);
    yield* checkRequests(at(container, "resources"), `${path}.resources.requests`);
    for (const probe of ["livenessProbe", "readinessProbe", "startupProbe"]) {
      yield* checkProbe(at(container, probe), `${path}.${probe}`);
    }
  }
}

function* checkPorts(ports: readonly Json[], path: string): Generator<InvalidField> {
  for (const [index, port] of ports.entries()) {
    const name = textAt(port, "name");
    const field = `${path}[${index}].name`;
    if (name !== undefined && name.length > maxPortNameLength) {
      yield invalidValue(field, name, `must be no more than ${maxPortNameLength} characters`);
    } else if (name !== undefined && /[^-a-z0-9]/.test(name)) {
      const detail = "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)";
      yield invalidValue(field, name, detail);
    }
    yield* checkPort(`${path}[${index}].containerPort`, at(port, "containerPort"));
  }
}

function* checkEnv(variables: readonly Json[], path: string): Generator<InvalidField> {
  for (const [index, variable] of variables.entries()) {
    if (textAt(variable, "name") === undefined) yield required(`${path}[${index}].name`);
    if (textAt(variable, "value") !== undefined && at(variable, "valueFrom") !== undefined) {
      const detail = "may not be specified when `value` is not empty";
      yield invalidValue(`${path}[${index}].valueFrom`, "", detail);
    }
  }
}

function* checkMounts(
  mounts: readonly Json[],
  path: string,
  mountable: ReadonlySet<string>,
): Generator<InvalidField> {
  for (const [index, mount] of mounts.entries()) {
    const name = textAt(mount, "name") ?? "";
    if (!mountable.has(name)) {
      const message = `Not found: ${JSON.stringify(name)}`;
      yield { field: `${path}[${index}].name`, reason: "FieldValueNotFound", message };
    }
    if (textAt(mount, "mountPath") === undefined) yield required(`${path}[${index}].mountPath`);
  }
}

function* checkProbe(probe: Json | undefined, path: string): Generator<InvalidField> {
  if (probe === undefined) return;
  const [first, second] = probeHandlers.filter((handler) => at(probe, handler) !== undefined);
  if (first === undefined) yield required(path, "must specify a handler type");
  if (second !== undefined) {
    yield forbiddenField(`${path}.${second}`, "may not specify more than 1 handler type");
  }
}

function* checkRequests(resources: Json | undefined, field: string): Generator<InvalidField> {
  for (const [name, request] of Object.entries(objectAt(resources, "requests"))) {
    const limit = at(resources, "limits", name);
    if (amountOf(request) > amountOf(limit)) {
      const detail = `must be less than or equal to ${name} limit of ${plainText(limit)}`;
      yield invalidValue(field, plainText(request), detail);
    }
  }
}
