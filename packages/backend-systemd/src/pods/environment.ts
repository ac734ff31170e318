/** A container's environment variables. They are passed in a file, because every user can read a unit's arguments and environment. */

import { refuse } from "../manifest.ts";
import type { Lookups } from "./configuration.ts";
import type { Fields } from "./fields.ts";

/** Variables by name. */
export type Environment = Map<string, Variable>;

interface Variable {
  readonly text: string;
  /** True if the text comes from a ConfigMap or Secret. It must then not appear in a unit file. */
  readonly isPrivate: boolean;
}

export function readEnvironment(container: Fields, lookups: Lookups): Environment {
  const environment: Environment = new Map();
  for (const variable of container.list("env")) {
    const name = variable.required("name", /^[A-Za-z_][A-Za-z0-9_.-]*$/);
    const source = variable.fields("valueFrom");
    const literal = variable.text("value") ?? "";
    const text = source === undefined ? literal : readSource(source, lookups);
    if (text === undefined) continue;
    if (/[\r\n]/.test(text))
      refuse(variable.path("value"), "contains a line break: mount the value as a file");
    const isLiteral = source === undefined;
    environment.set(name, isLiteral ? expand(text, environment) : { text, isPrivate: true });
  }
  return environment;
}

/** The content of a file for `podman run --env-file`: one variable on each line. */
export function environmentFile(environment: Environment): Uint8Array {
  return Buffer.from([...environment].map(([name, { text }]) => `${name}=${text}\n`).join(""));
}

/** Replaces `$(NAME)` in arguments, as Kubernetes does. Refuses a variable that comes from a ConfigMap or Secret. */
export function expandAll(
  words: readonly string[],
  environment: Environment,
  field: string,
): readonly string[] {
  const expanded = words.map((word) => expand(word, environment));
  if (expanded.some(({ isPrivate }) => isPrivate))
    refuse(
      field,
      "uses a variable from a ConfigMap or Secret, and every user can read arguments: read it from the environment instead",
    );
  return expanded.map(({ text }) => text);
}

function expand(template: string, environment: Environment): Variable {
  let isPrivate = false;
  const text = template.replaceAll(/\$\$|\$\(([\w.-]+)\)/g, (match, name?: string) => {
    if (name === undefined) return "$";
    const variable = environment.get(name);
    if (variable?.isPrivate === true) isPrivate = true;
    return variable?.text ?? match;
  });
  return { text, isPrivate };
}

function readSource(source: Fields, lookups: Lookups): string | undefined {
  const configMapKey = source.fields("configMapKeyRef");
  const selector = configMapKey ?? source.fields("secretKeyRef");
  if (selector === undefined)
    return refuse(source.path("configMapKeyRef"), "or secretKeyRef is required");
  const kind = configMapKey === undefined ? "Secret" : "ConfigMap";
  const name = selector.required("name");
  const key = selector.required("key");
  return lookups.value(kind, name, key, selector.flag("optional") ?? false);
}
