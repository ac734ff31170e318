/** Renders objects in the form that the client accepts: whole, as a table, or as metadata only. */

import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import { metadataOf, tableOf } from "../tables/table.ts";
import { type JsonObject, omit } from "../values/json.ts";
import { textAt } from "../values/read.ts";
import type { ApiRequest } from "./exchange.ts";

type Form = "object" | "table" | "metadata";

/** The Accept header can list several forms. The first known one wins. */
function formOf(accept: string | undefined): Form {
  const [, name] = /;as=(Table|PartialObjectMetadata)/.exec(accept ?? "") ?? [];
  return name === "Table" ? "table" : name === undefined ? "object" : "metadata";
}

export interface Rendering {
  readonly kind: Kind;
  readonly form: Form;
  /** The `includeObject` parameter: how much of its object each table row carries. */
  readonly include: string | null;
}

export function renderingOf(kind: Kind, request: ApiRequest): Rendering {
  const form = formOf(request.header("accept"));
  return { kind, form, include: request.query.get("includeObject") };
}

export function renderObject({ kind, form, include }: Rendering, object: JsonObject): JsonObject {
  if (form === "object") return object;
  if (form === "metadata") return metadataOf(object);
  const resourceVersion = textAt(object, "metadata", "resourceVersion") ?? "";
  return tableOf(kind, [object], { resourceVersion }, include);
}

export function renderList(
  { kind, form, include }: Rendering,
  items: readonly JsonObject[],
  metadata: JsonObject,
): JsonObject {
  if (form === "table") return tableOf(kind, items, metadata, include);
  if (form === "object") {
    // kube-apiserver leaves the type out of the items of a built-in kind.
    const listed =
      kind.custom === undefined ? items.map((item) => omit(item, "apiVersion", "kind")) : items;
    return {
      kind: kind.listKind ?? `${kind.kind}List`,
      apiVersion: apiVersionOf(kind),
      metadata,
      items: listed,
    };
  }
  const list = { kind: "PartialObjectMetadataList", apiVersion: "meta.k8s.io/v1" };
  return { ...list, metadata, items: items.map(metadataOf) };
}
