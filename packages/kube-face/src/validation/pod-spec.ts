/** What a Pod's specification must have, wherever it stands. */

import type { InvalidField } from "../http/api-error.ts";
import { type Json, plainText } from "../values/json.ts";
import { amountOf } from "../values/quantity.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { checkText, dnsLabel } from "./names.ts";
import { checkOneOf, duplicate, invalidValue, required } from "./problems.ts";

const ports = "must be between 1 and 65535, inclusive";

export function checkPort(field: string, port: Json | undefined): readonly InvalidField[] {
  if (port === undefined) return [required(field)];
  if (typeof port !== "number") return [];
  return port >= 1 && port <= 65_535 ? [] : [invalidValue(field, port, ports)];
}

/** @param claims Names of volumes that stand elsewhere: a StatefulSet makes them of its templates. */
export function checkPodSpec(
  spec: Json | undefined,
  path: string,
  claims: readonly string[] = [],
): readonly InvalidField[] {
  const volumes = [...claims, ...listAt(spec, "volumes").map((volume) => textAt(volume, "name"))];
  const containers = listAt(spec, "containers");
  return [
    ...listAt(spec, "volumes").flatMap((volume, index) =>
      checkNamed(volume, `${path}.volumes[${index}].name`),
    ),
    ...(containers.length === 0 ? [required(`${path}.containers`)] : []),
    ...["containers", "initContainers"].flatMap((field) =>
      checkContainers(listAt(spec, field), `${path}.${field}`, volumes),
    ),
    ...checkOneOf(`${path}.restartPolicy`, at(spec, "restartPolicy"), [
      "Always",
      "OnFailure",
      "Never",
    ]),
  ];
}

function checkNamed(item: Json, field: string): readonly InvalidField[] {
  const name = textAt(item, "name");
  return name === undefined ? [required(field)] : checkText(field, name, dnsLabel);
}

function checkContainers(
  containers: readonly Json[],
  path: string,
  volumes: readonly (string | undefined)[],
): readonly InvalidField[] {
  const names = containers.map((one) => textAt(one, "name"));
  return containers.flatMap((container, index) => {
    const place = `${path}[${index}]`;
    const name = names[index];
    const isRepeated = name !== undefined && names.indexOf(name) < index;
    const mounts = listAt(container, "volumeMounts").flatMap((mount, number) => {
      const volume = textAt(mount, "name");
      const field = `${place}.volumeMounts[${number}]`;
      const missing: readonly InvalidField[] = [
        {
          field: `${field}.name`,
          reason: "FieldValueNotFound",
          message: `Not found: ${JSON.stringify(volume ?? "")}`,
        },
      ];
      return [
        ...(volumes.includes(volume) && volume !== undefined ? [] : missing),
        ...(textAt(mount, "mountPath") === undefined ? [required(`${field}.mountPath`)] : []),
      ];
    });
    return [
      ...checkNamed(container, `${place}.name`),
      ...(isRepeated ? [duplicate(`${place}.name`, name)] : []),
      ...(textAt(container, "image") === undefined ? [required(`${place}.image`)] : []),
      ...listAt(container, "ports").flatMap((port, number) =>
        checkPort(`${place}.ports[${number}].containerPort`, at(port, "containerPort")),
      ),
      ...listAt(container, "env").flatMap((variable, number) =>
        textAt(variable, "name") === undefined ? [required(`${place}.env[${number}].name`)] : [],
      ),
      ...mounts,
      ...checkOneOf(`${place}.imagePullPolicy`, at(container, "imagePullPolicy"), [
        "Always",
        "IfNotPresent",
        "Never",
      ]),
      ...checkRequests(at(container, "resources"), `${place}.resources.requests`),
    ];
  });
}

function checkRequests(resources: Json | undefined, field: string): readonly InvalidField[] {
  return Object.entries(objectAt(resources, "requests")).flatMap(([name, request]) => {
    const limit = at(resources, "limits", name);
    const detail = `must be less than or equal to ${name} limit of ${plainText(limit)}`;
    return amountOf(request) > amountOf(limit)
      ? [invalidValue(field, plainText(request), detail)]
      : [];
  });
}
