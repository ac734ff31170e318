/**
 * Warns about a Deployment or another workload whose Pods would not run. Its controller would
 * report that only in an Event.
 */

import { ApiError } from "../http/api-error.ts";
import { builtInKind } from "../kinds/built-in-kinds.ts";
import { isBuiltIn, type Kind } from "../kinds/kind.ts";
import type { ObjectStore } from "../resources/object-store.ts";
import { validateObject } from "../resources/persist.ts";
import type { WriteRequest } from "../resources/write-request.ts";
import type { JsonObject } from "../values/json.ts";
import { listAt, objectAt, textAt } from "../values/read.ts";
import { type Controllers, workloadKinds } from "./controllers.ts";

const podKind = builtInKind("Pod");

/**
 * Returns nothing unless the backend runs the Pods of the workload's namespace.
 *
 * @param workload The object after the write.
 */
export async function workloadWarnings(
  store: ObjectStore,
  controllers: Controllers,
  request: WriteRequest,
  workload: JsonObject,
): Promise<readonly string[]> {
  const { kind, namespace, subresource } = request;
  const runsPods = store.managementOf(podKind, namespace) === "status";
  if (!runsPods || subresource === "status" || store.managementOf(kind, namespace) !== undefined)
    return [];
  if (isBuiltIn(kind, "DaemonSet"))
    return ["a DaemonSet starts no Pods here, because there are no Nodes: use a Deployment"];
  if (!workloadKinds.some((name) => isBuiltIn(kind, name))) return [];
  const warnings =
    subresource === undefined ? await templateWarnings(store, request, workload) : [];
  if (controllers.isConnected || request.isDryRun === true) return warnings;
  controllers.reportMissing(kind.kind);
  return [
    ...warnings,
    `this ${kind.kind} starts no Pods until kube-controller-manager is connected: engenho serve prints the command`,
  ];
}

async function templateWarnings(
  store: ObjectStore,
  { kind, namespace, name }: WriteRequest,
  workload: JsonObject,
): Promise<readonly string[]> {
  // Controllers shorten the names of their Pods to fit a DNS label.
  const podName = `${name.slice(0, 57).replace(/\.$/, "")}-xxxxx`;
  const template = templateOf(kind, workload);
  const metadata = { ...objectAt(template, "metadata"), name: podName, namespace };
  try {
    return await validateObject(store, podKind, {
      stored: { apiVersion: "v1", kind: podKind.kind, metadata, spec: template["spec"] },
      name: podName,
    });
  } catch (error) {
    // The workload is already stored, so a backend that cannot answer must not fail the request.
    return error instanceof ApiError
      ? [`the Pods of this ${kind.kind} will be refused: ${error.message}`]
      : [];
  }
}

/** The Pod template, with the volumes that a StatefulSet's controller adds for its claims. */
function templateOf(kind: Kind, workload: JsonObject): JsonObject {
  const owner = isBuiltIn(kind, "CronJob") ? objectAt(workload, "spec", "jobTemplate") : workload;
  const template = objectAt(owner, "spec", "template");
  const claims = listAt(owner, "spec", "volumeClaimTemplates").map((claim) => {
    const name = textAt(claim, "metadata", "name");
    return { name, persistentVolumeClaim: { claimName: name } };
  });
  if (claims.length === 0) return template;
  const spec = objectAt(template, "spec");
  const others = listAt(spec, "volumes").filter(
    (volume) => !claims.some(({ name }) => name === textAt(volume, "name")),
  );
  return { ...template, spec: { ...spec, volumes: [...claims, ...others] } };
}
