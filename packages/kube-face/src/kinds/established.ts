/** The status of a CustomResourceDefinition. Its kind is served as soon as it is stored. */

import { isObject, type JsonObject } from "../values/json.ts";
import { listAt, objectAt, textAt } from "../values/read.ts";
import { timestamp } from "../values/timestamp.ts";
import { isBuiltIn, type Kind } from "./kind.ts";

const reasons = { NamesAccepted: "NoConflicts", Established: "InitialNamesAccepted" };

/** Adds the names that default from `kind`. */
export function defaultNames(names: JsonObject): JsonObject {
  const kind = textAt(names, "kind") ?? "";
  return { listKind: `${kind}List`, singular: kind.toLowerCase(), ...names };
}

/** Gives a new definition the `Established` condition, which clients wait for. Other objects are returned unchanged. */
export function establish(kind: Kind, object: JsonObject): JsonObject {
  if (!isBuiltIn(kind, "CustomResourceDefinition") || object["status"] !== undefined) return object;
  const stored = listAt(object, "spec", "versions")
    .filter(isObject)
    .find((version) => version["storage"] === true);
  const status = {
    acceptedNames: defaultNames(objectAt(object, "spec", "names")),
    storedVersions: stored?.["name"] === undefined ? [] : [stored["name"]],
    conditions: Object.entries(reasons).map(([type, reason]) => ({
      type,
      status: "True",
      reason,
      message:
        type === "Established" ? "the initial names have been accepted" : "no conflicts found",
      lastTransitionTime: timestamp(),
    })),
  };
  return { ...object, status };
}
