/** Builds the tables that `kubectl get` prints. The server chooses the columns. */

import type { Kind } from "../kinds/kind.ts";
import type { Json, JsonObject } from "../values/json.ts";
import { numberAt, textAt } from "../values/read.ts";
import { age, type Column, column } from "./column.ts";
import { customColumns } from "./custom-columns.ts";
import { networkColumns } from "./network-columns.ts";
import { otherColumns } from "./other-columns.ts";
import { podColumns } from "./pod-columns.ts";
import { workloadColumns } from "./workload-columns.ts";

const builtIn: Readonly<Record<string, readonly Column[]>> = {
  Pod: podColumns,
  ...workloadColumns,
  ...networkColumns,
  ...otherColumns,
};
const name = column("Name", (object) => textAt(object, "metadata", "name") ?? "");

const className = column("Name", (object) => {
  const mark = `${textAt(object, "kind")?.toLowerCase()}.kubernetes.io/is-default-class`;
  const isDefault = textAt(object, "metadata", "annotations", mark) === "true";
  return `${textAt(object, "metadata", "name")}${isDefault ? " (default)" : ""}`;
});

/** The name comes first, except for Events, whose own columns end with it. */
function columnsOf(kind: Kind): readonly Column[] {
  if (kind.custom !== undefined) return [name, ...customColumns(kind)];
  const own = builtIn[kind.kind] ?? [age];
  if (kind.kind === "StorageClass" || kind.kind === "IngressClass") return [className, ...own];
  return kind.kind === "Event" ? own : [name, ...own];
}

/** The columns of the `scale` subresource, for every kind. */
const scaleColumns: readonly Column[] = [
  name,
  column("Desired", (scale) => numberAt(scale, "spec", "replicas")),
  column("Available", (scale) => numberAt(scale, "status", "replicas")),
  age,
];

/**
 * @param include How much of its object each row carries: `None`, `Metadata` (the default) or
 *   `Object`.
 */
export function tableOf(
  kind: Kind,
  objects: readonly JsonObject[],
  metadata: JsonObject,
  include: string | null,
): JsonObject {
  const isScale = objects[0]?.["kind"] === "Scale";
  const columns = isScale ? scaleColumns : columnsOf(kind);
  return {
    kind: "Table",
    apiVersion: "meta.k8s.io/v1",
    metadata,
    columnDefinitions: columns.map((one) => ({
      name: one.name,
      type: "string",
      format: one.name === "Name" ? "name" : "",
      description: "",
      priority: one.isWide === true ? 1 : 0,
    })),
    rows: objects.map((object) => ({
      cells: columns.map((one) => one.cell(object)),
      ...rowObject(object, include),
    })),
  };
}

function rowObject(object: JsonObject, include: string | null): { object?: Json } {
  if (include === "None") return {};
  return { object: include === "Object" ? object : metadataOf(object) };
}

/** The object's metadata as a PartialObjectMetadata. */
export function metadataOf({ metadata }: JsonObject): JsonObject {
  return {
    kind: "PartialObjectMetadata",
    apiVersion: "meta.k8s.io/v1",
    metadata: metadata ?? {},
  };
}
