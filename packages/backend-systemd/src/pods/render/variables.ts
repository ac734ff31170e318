/** Resolves a container's environment variables. */

import { isUtf8 } from "node:buffer";
import type { FindConfiguration } from "../configuration.ts";
import type { Pod } from "../pod.ts";
import type { Container } from "../spec/container.ts";
import type { ObjectReference } from "../spec/environment.ts";
import { expand, type Variable } from "../spec/expansion.ts";
import { downwardValue } from "./downward-values.ts";

export interface ResolvedVariables {
  readonly variables: ReadonlyMap<string, Variable>;
  /** Why the container cannot start with the current ConfigMaps and Secrets. */
  readonly problems: readonly string[];
}

/** Linux refuses to start a program with a longer variable. */
const maxVariableBytes = 128 * 1_024 - 1;

export function resolveVariables(
  pod: Pod,
  container: Container,
  find: FindConfiguration,
): ResolvedVariables {
  const variables = new Map<string, Variable>();
  const problems: string[] = [];
  const set = (name: string, variable: Variable): void => {
    if (Buffer.byteLength(`${name}=${variable.text}`) <= maxVariableBytes)
      variables.set(name, variable);
    else problems.push(`the variable ${name} is larger than 128 KiB: mount the value as a file`);
  };
  const setFromObject = (name: string, bytes: Uint8Array, object: ObjectReference): void => {
    if (!isText(bytes))
      problems.push(`the variable ${name} is not UTF-8 text: mount the value as a file`);
    else set(name, { text: Buffer.from(bytes).toString(), isSecret: object.kind === "Secret" });
  };

  for (const { object, prefix } of container.environment.imports) {
    const content = find(object);
    if (content === undefined && !object.isOptional) problems.push(waitsFor(object));
    for (const [key, bytes] of content ?? []) {
      // A ConfigMap may hold binary files next to its variables, and Kubernetes leaves those out.
      if (object.kind === "Secret" || isText(bytes))
        setFromObject(`${prefix}${key}`, bytes, object);
    }
  }
  for (const { name, source } of container.environment.variables) {
    if ("template" in source) {
      set(name, expand(source.template, variables));
    } else if ("downward" in source) {
      set(name, { text: downwardValue(pod, source.downward, container.name), isSecret: false });
    } else {
      const { object, key } = source;
      const content = find(object);
      const bytes = content?.get(key);
      if (bytes !== undefined) setFromObject(name, bytes, object);
      else if (!object.isOptional) problems.push(waitsFor(object, content && key));
    }
  }
  return { variables, problems };
}

/** Describes a missing object, or a missing key of it. */
export function waitsFor({ kind, name }: ObjectReference, key?: string): string {
  return `it waits for ${key === undefined ? "" : `${key} in `}${kind} ${name}`;
}

function isText(bytes: Uint8Array): boolean {
  return isUtf8(bytes) && !bytes.includes(0);
}
