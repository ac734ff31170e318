/** Validates the fields of one container. */

import { type Json, plainText } from "../values/json.ts";
import { amountOf } from "../values/quantity.ts";
import { at, listAt, numberAt, objectAt, textAt } from "../values/read.ts";
import { checkPort, checkPortName, checkPortReference, checkProtocol } from "./ports.ts";
import {
  checkOneOf,
  checkUnique,
  forbiddenField,
  invalidValue,
  required,
  type Problems,
} from "./problems.ts";

/** @param mountable The names of the Pod's volumes. */
export function* checkContainer(
  container: Json,
  path: string,
  mountable: ReadonlySet<string>,
): Problems {
  if (textAt(container, "image") === undefined) yield required(`${path}.image`);
  yield* checkPorts(listAt(container, "ports"), `${path}.ports`);
  for (const [index, variable] of listAt(container, "env").entries()) {
    yield* checkVariable(variable, `${path}.env[${index}]`);
  }
  for (const source of listAt(container, "envFrom")) {
    if ((at(source, "configMapRef") ?? at(source, "secretRef")) !== undefined) continue;
    yield invalidValue(`${path}.envFrom`, "", "must specify one of: `configMapRef` or `secretRef`");
  }
  yield* checkMounts(listAt(container, "volumeMounts"), `${path}.volumeMounts`, mountable);
  const pullPolicies = ["Always", "IfNotPresent", "Never"];
  yield* checkOneOf(`${path}.imagePullPolicy`, at(container, "imagePullPolicy"), pullPolicies);
  yield* checkResources(at(container, "resources"), `${path}.resources`);
  for (const name of ["livenessProbe", "readinessProbe", "startupProbe"]) {
    yield* checkHandler(at(container, name), `${path}.${name}`);
    const threshold = numberAt(container, name, "successThreshold");
    if (name !== "readinessProbe" && threshold > 1) {
      yield invalidValue(`${path}.${name}.successThreshold`, threshold, "must be 1");
    }
  }
  for (const hook of ["postStart", "preStop"]) {
    yield* checkHandler(at(container, "lifecycle", hook), `${path}.lifecycle.${hook}`);
  }
}

function* checkPorts(ports: readonly Json[], path: string): Problems {
  yield* checkUnique(ports, path, "name");
  for (const [index, port] of ports.entries()) {
    const name = textAt(port, "name");
    if (name !== undefined) yield* checkPortName(`${path}[${index}].name`, name);
    const field = `${path}[${index}].containerPort`;
    if (at(port, "containerPort") === 0) yield required(field);
    else yield* checkPort(field, at(port, "containerPort"));
    yield* checkProtocol(`${path}[${index}].protocol`, at(port, "protocol"));
  }
}

function* checkVariable(variable: Json, path: string): Problems {
  const name = textAt(variable, "name");
  if (name === undefined) yield required(`${path}.name`);
  else if (/[^ -~]|=/.test(name)) {
    const detail =
      "a valid environment variable name must consist only of printable ASCII characters other than '='";
    yield invalidValue(`${path}.name`, name, detail);
  }
  if (at(variable, "valueFrom") === undefined) return;
  const field = `${path}.valueFrom`;
  const sources = Object.keys(objectAt(variable, "valueFrom"));
  if (sources.length === 0) {
    const detail =
      "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`";
    yield invalidValue(field, "", detail);
  } else if (textAt(variable, "value") !== undefined) {
    yield invalidValue(field, "", "may not be specified when `value` is not empty");
  } else if (sources.length > 1) {
    yield invalidValue(field, "", "may not have more than one field specified at a time");
  }
  for (const source of sources.filter((one) => one.endsWith("KeyRef"))) {
    const key = textAt(variable, "valueFrom", source, "key");
    if (key === undefined) yield required(`${field}.${source}.key`);
  }
}

function* checkMounts(
  mounts: readonly Json[],
  path: string,
  mountable: ReadonlySet<string>,
): Problems {
  const mountPaths = new Set<string>();
  for (const [index, mount] of mounts.entries()) {
    const name = textAt(mount, "name") ?? "";
    if (!mountable.has(name)) {
      const message = `Not found: ${JSON.stringify(name)}`;
      yield { field: `${path}[${index}].name`, reason: "FieldValueNotFound", message };
    }
    const field = `${path}[${index}].mountPath`;
    const mountPath = textAt(mount, "mountPath");
    if (mountPath === undefined) yield required(field);
    else if (mountPaths.has(mountPath)) yield invalidValue(field, mountPath, "must be unique");
    else mountPaths.add(mountPath);
  }
}

const handlerTypes = ["exec", "httpGet", "tcpSocket", "grpc", "sleep"];

/** Checks a probe or a lifecycle hook. */
function* checkHandler(handler: Json | undefined, path: string): Problems {
  if (handler === undefined) return;
  const [first, second] = handlerTypes.filter((type) => at(handler, type) !== undefined);
  if (first === undefined) yield required(path, "must specify a handler type");
  if (first === "httpGet" || first === "tcpSocket") {
    yield* checkPortReference(`${path}.${first}.port`, at(handler, first, "port") ?? 0);
  }
  if (second !== undefined) {
    yield forbiddenField(`${path}.${second}`, "may not specify more than 1 handler type");
  }
}

function* checkResources(resources: Json | undefined, path: string): Problems {
  for (const part of ["limits", "requests"]) {
    for (const [name, quantity] of Object.entries(objectAt(resources, part))) {
      const field = `${path}.${part}[${name}]`;
      if (!/^(?:cpu|memory|ephemeral-storage)$|^hugepages-|\//.test(name)) {
        yield invalidValue(field, name, "must be a standard resource for containers");
      }
      if (amountOf(quantity) < 0) {
        yield invalidValue(field, plainText(quantity), "must be greater than or equal to 0");
      }
    }
  }
  for (const [name, request] of Object.entries(objectAt(resources, "requests"))) {
    const limit = at(resources, "limits", name);
    if (amountOf(request) > amountOf(limit)) {
      const detail = `must be less than or equal to ${name} limit of ${plainText(limit)}`;
      yield invalidValue(`${path}.requests`, plainText(request), detail);
    }
  }
}
