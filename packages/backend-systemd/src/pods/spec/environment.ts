/** A container's `env` and `envFrom`. */

import { type DownwardReference, readDownwardReference } from "./downward-api.ts";
import type { Fields } from "./fields.ts";
import { variableName } from "./patterns.ts";

/** A ConfigMap or Secret in the Pod's namespace. */
export interface ObjectReference {
  readonly kind: "ConfigMap" | "Secret";
  readonly name: string;
  readonly isOptional: boolean;
}

type VariableSource =
  | { readonly template: string }
  | { readonly object: ObjectReference; readonly key: string }
  | { readonly downward: DownwardReference };

export interface Environment {
  /** The objects whose keys all become variables. `variables` override them. */
  readonly imports: readonly { readonly object: ObjectReference; readonly prefix: string }[];
  readonly variables: readonly { readonly name: string; readonly source: VariableSource }[];
}

export function readEnvironment(container: Fields, containerNames: readonly string[]): Environment {
  const imports = container.list("envFrom").flatMap((source) => {
    const prefix = source.text("prefix", variableName) ?? "";
    const found = readEither(source, "configMapRef", "secretRef");
    if (found === undefined) source.refuse("configMapRef", "or secretRef is required");
    return found === undefined ? [] : [{ object: found.object, prefix }];
  });
  const variables = container.list("env").map((variable) => ({
    name: variable.required("name", variableName),
    source: readSource(variable, containerNames),
  }));
  return { imports, variables };
}

/** @param nameField The field with the object's name. */
export function readObjectReference(
  selector: Fields,
  kind: ObjectReference["kind"],
  nameField = "name",
): ObjectReference {
  return {
    kind,
    name: selector.required(nameField),
    isOptional: selector.flag("optional") ?? false,
  };
}

function readSource(variable: Fields, containerNames: readonly string[]): VariableSource {
  const template = variable.text("value") ?? "";
  const source = variable.has("valueFrom") ? variable.fields("valueFrom") : undefined;
  if (source === undefined) return { template };
  const found = readEither(source, "configMapKeyRef", "secretKeyRef");
  if (found !== undefined) return { object: found.object, key: found.selector.required("key") };
  const downward = readDownwardReference(source, "variable", containerNames);
  if (downward !== undefined) return { downward };
  variable.refuse("valueFrom", "needs configMapKeyRef, secretKeyRef, fieldRef or resourceFieldRef");
  return { template };
}

function readEither(
  source: Fields,
  configMapField: string,
  secretField: string,
): { readonly object: ObjectReference; readonly selector: Fields } | undefined {
  const configMap = source.fields(configMapField);
  const selector = configMap ?? source.fields(secretField);
  if (selector === undefined) return undefined;
  const kind = configMap === undefined ? "Secret" : "ConfigMap";
  return { object: readObjectReference(selector, kind), selector };
}
