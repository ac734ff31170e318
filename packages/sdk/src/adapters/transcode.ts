/** Translates bodies between formats and detects the format of an unlabelled payload. */

import { BackendError, type ResourceFormat, type ResourceRef } from "../contract/index.ts";
import { equalReferences } from "../reference/index.ts";
import type { AdapterRegistry } from "./adapter-registry.ts";
import { k8sYaml } from "./k8s-yaml.ts";
import { storedYamlReference, withReference } from "./stored-yaml.ts";

/**
 * Translates a body to another format. Returns a copy if the formats are the same.
 *
 * @param ref The reference that the body is stored under. It keeps a name such as `no` a string in
 *   the output.
 * @throws BackendError `unsupported_format` if an adapter is missing or does not translate, the
 *   target cannot represent a value, or the body is not valid in the format `from`.
 */
export function transcode(
  body: Uint8Array,
  from: ResourceFormat,
  to: ResourceFormat,
  registry: AdapterRegistry,
  ref?: ResourceRef,
): Uint8Array {
  if (from === to) return new Uint8Array(body);
  const source = registry.select(from);
  const target = registry.select(to);
  const parse = source.parse?.bind(source);
  const print = target.print?.bind(target);
  if (parse === undefined || print === undefined) {
    const reason =
      parse === undefined
        ? `${from} cannot be translated`
        : `other formats cannot be translated to ${to}`;
    const alternatives = from === "native" || to === "native" ? from : `${from} or native`;
    throw new BackendError("unsupported_format", `${reason}: read it as ${alternatives}`);
  }
  const value = translating(`the body cannot be read as ${from}`, () => parse(body));
  return translating(`the manifest cannot be written as ${to}`, () =>
    print(ref === undefined ? value : withReference(value, ref)),
  );
}

/** Runs an adapter method and reports any error as `unsupported_format`. */
function translating<T>(failure: string, action: () => T): T {
  try {
    return action();
  } catch (cause) {
    if (BackendError.is(cause, "unsupported_format")) throw cause;
    const reason = BackendError.is(cause) ? `${failure}: ${cause.reason}` : failure;
    throw new BackendError("unsupported_format", reason, { cause });
  }
}

/**
 * Detects the format of an unlabelled payload: JSON or YAML, if it parses as a manifest with
 * exactly this reference. Returns undefined for an opaque payload.
 *
 * @param complete Adds the default namespace to a reference that has none.
 */
export function detectFormat(
  payload: Uint8Array,
  ref: ResourceRef,
  registry: AdapterRegistry,
  complete: (declared: ResourceRef) => ResourceRef = (declared) => declared,
): ResourceFormat | undefined {
  const declares = (read: () => ResourceRef | undefined): boolean => {
    try {
      const declared = withoutStacks(read);
      if (declared === undefined) return false;
      return equalReferences(declared, ref) || equalReferences(complete(declared), ref);
    } catch {
      return false;
    }
  };
  const found = ["json", "yaml"].find((format) =>
    declares(() => registry.find(format)?.reference(payload)),
  );
  if (found !== undefined || registry.find("yaml") !== k8sYaml) return found;
  return declares(() => storedYamlReference(payload)) ? "yaml" : undefined;
}

/** Every parser throws for an opaque payload, and capturing the stacks costs more than parsing. */
function withoutStacks<T>(attempt: () => T): T {
  const limit: unknown = Reflect.get(Error, "stackTraceLimit");
  if (typeof limit !== "number") return attempt();
  Reflect.set(Error, "stackTraceLimit", 0);
  try {
    return attempt();
  } finally {
    Reflect.set(Error, "stackTraceLimit", limit);
  }
}
