/** kube-apiserver stores a CustomResourceDefinition as v1beta1, although it serves only v1. */

import { isObject, type Json, type JsonObject, omit, pick } from "../values/json.ts";
import { listAt, objectAt } from "../values/read.ts";

/** What v1beta1 keeps directly in `spec` if all versions agree, by its name there. */
const sharedFields = {
  validation: "schema",
  subresources: "subresources",
  additionalPrinterColumns: "additionalPrinterColumns",
  selectableFields: "selectableFields",
};

/** Converts a v1beta1 definition to v1. Other objects are returned unchanged. */
export function fromV1beta1(object: JsonObject): JsonObject {
  const isOld =
    object["apiVersion"] === "apiextensions.k8s.io/v1beta1" &&
    object["kind"] === "CustomResourceDefinition";
  if (!isOld) return object;
  const spec = objectAt(object, "spec");
  const shared: Record<string, Json> = {};
  for (const [name, nameInVersion] of Object.entries(sharedFields))
    if (spec[name] !== undefined) shared[nameInVersion] = spec[name];
  const listed = listAt(spec, "versions").filter(isObject);
  const only = { name: spec["version"], served: true, storage: true };
  const versions = (listed.length > 0 ? listed : [only]).map((version) =>
    withV1Columns({ ...shared, ...version }),
  );
  const replaced = [...Object.keys(sharedFields), "version", "conversion", "preserveUnknownFields"];
  return {
    ...object,
    apiVersion: "apiextensions.k8s.io/v1",
    spec: {
      ...omit(spec, ...replaced),
      versions,
      conversion: conversionOf(objectAt(spec, "conversion")),
      ...(spec["preserveUnknownFields"] === true && { preserveUnknownFields: true }),
    },
  };
}

function withV1Columns(version: JsonObject): JsonObject {
  const columns = listAt(version, "additionalPrinterColumns").map((column): Json =>
    isObject(column) ? { ...omit(column, "JSONPath"), jsonPath: column["JSONPath"] } : column,
  );
  return columns.length === 0 ? version : { ...version, additionalPrinterColumns: columns };
}

function conversionOf(conversion: JsonObject): JsonObject {
  const { strategy = "None", webhookClientConfig: clientConfig } = conversion;
  if (clientConfig === undefined) return { strategy };
  return { strategy, webhook: { clientConfig, ...pick(conversion, "conversionReviewVersions") } };
}
