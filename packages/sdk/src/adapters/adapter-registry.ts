/** Maps each format to its adapter. */

import { BackendError, type ResourceFormat } from "../contract/index.ts";
import type { FormatAdapter } from "./format-adapter.ts";
import { k8sJson } from "./k8s-json.ts";
import { k8sYaml } from "./k8s-yaml.ts";
import { nativeAdapter } from "./native.ts";
import { nomadHcl } from "./nomad-hcl.ts";

/**
 * An immutable set of adapters, one per format. Iteration follows the order in which the formats
 * were first registered.
 *
 * @example
 * const registry = createAdapterRegistry().register(toml);
 * registry.formats; // ["yaml", "json", "hcl", "native", "toml"]
 */
export class AdapterRegistry implements Iterable<FormatAdapter> {
  readonly #byFormat: ReadonlyMap<ResourceFormat, FormatAdapter>;

  /**
   * Creates a registry with only these adapters. Use `createAdapterRegistry` to include the
   * built-in ones.
   *
   * @param adapters If several have the same format, the last one wins.
   * @throws TypeError if an item is not a valid adapter.
   */
  constructor(adapters: Iterable<FormatAdapter>) {
    const byFormat = new Map<ResourceFormat, FormatAdapter>();
    for (const adapter of adapters) byFormat.set(checkAdapter(adapter).format, adapter);
    this.#byFormat = byFormat;
  }

  /** The formats that have an adapter. */
  get formats(): readonly ResourceFormat[] {
    return [...this.#byFormat.keys()];
  }

  /**
   * Returns a new registry with this adapter added. It replaces any adapter for the same format.
   */
  register(adapter: FormatAdapter): AdapterRegistry {
    return new AdapterRegistry([...this, adapter]);
  }

  /** Returns the adapter for a format, or undefined. */
  find(format: ResourceFormat): FormatAdapter | undefined {
    return this.#byFormat.get(format);
  }

  /** Returns the adapter for a format. Throws `unsupported_format` if there is none. */
  select(format: ResourceFormat): FormatAdapter {
    const adapter = this.#byFormat.get(format);
    if (adapter !== undefined) return adapter;
    throw new BackendError(
      "unsupported_format",
      `unknown format ${JSON.stringify(format)}: use one of ${this.formats.join(", ")}`,
    );
  }

  /** The adapters, in the order in which their formats were first registered. */
  [Symbol.iterator](): Iterator<FormatAdapter> {
    return this.#byFormat.values();
  }
}

/** Creates a registry with the built-in adapters (YAML, JSON, HCL, native) followed by `extra`. */
export function createAdapterRegistry(extra: Iterable<FormatAdapter> = []): AdapterRegistry {
  return new AdapterRegistry([k8sYaml, k8sJson, nomadHcl, nativeAdapter, ...extra]);
}

function checkAdapter(adapter: FormatAdapter): FormatAdapter {
  for (const field of ["name", "format"] as const) {
    if (typeof adapter[field] === "string" && adapter[field] !== "") continue;
    throw new TypeError(`adapter.${field} must be a non-empty string`);
  }
  for (const field of ["reference", "parse", "print"] as const) {
    if (typeof adapter[field] === "function") continue;
    if (field !== "reference" && adapter[field] === undefined) continue;
    throw new TypeError(`adapter.${field} must be a function`);
  }
  return adapter;
}
