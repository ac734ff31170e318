/** Renders Pods as units, with the ConfigMaps and Secrets of the same store. */

import type { LiveState, ResourceRef, StoredEntry } from "@engenho/sdk";
import { dataDirectory } from "../data-files.ts";
import type { InspectUnit } from "../live-unit.ts";
import { checkNamespace } from "../manifest.ts";
import type { Rendered, Renderer } from "../unit.ts";
import { type Configuration, Lookups, readConfiguration } from "./configuration.ts";
import { dnsLabel } from "./container.ts";
import { renderPod } from "./render-pod.ts";
import type { Runtime } from "./runtime.ts";

interface PodRendererOptions {
  readonly hostname: string;
  readonly runtime: Runtime;
  readonly inspect: InspectUnit;
  /** The prefix of all unit names of the store. */
  readonly prefix: string;
}

/** Keeps the stored resources in maps whose keys come from {@link nameOf}. */
export class PodRenderer implements Renderer {
  readonly #options: PodRendererOptions;
  readonly #configurations = new Map<string, Configuration>();
  readonly #pods = new Map<string, StoredEntry>();
  /** The ConfigMaps and Secrets that each Pod referred to when it was last rendered. */
  readonly #dependencies = new WeakMap<StoredEntry, ReadonlySet<string>>();

  constructor(options: PodRendererOptions) {
    this.#options = options;
  }

  render(entry: StoredEntry): Rendered {
    checkNamespace(entry.ref, dnsLabel);
    if (entry.ref.kind === "Pod") return this.#renderPod(entry);
    // A ConfigMap or Secret has no units, and is only validated here.
    readConfiguration(entry);
    return { units: [] };
  }

  orderOf({ kind }: ResourceRef): number {
    return kind === "Pod" ? 1 : 0;
  }

  /** The separator is an underscore, which Kubernetes names cannot contain. */
  nameOf({ kind, namespace, name }: ResourceRef): string {
    const suffix = kind === "Pod" ? "service" : kind.toLowerCase();
    return `${this.#options.prefix}${namespace}_${name}.${suffix}`;
  }

  mainOf(unit: string): string {
    const { prefix } = this.#options;
    const [namespace, pod, container] = unit.slice(prefix.length).split("_");
    if (container === undefined || !unit.startsWith(prefix)) return unit;
    return `${prefix}${namespace}_${pod}.service`;
  }

  onChange(ref: ResourceRef, entry: StoredEntry | undefined): readonly StoredEntry[] {
    const name = this.nameOf(ref);
    this.#pods.delete(name);
    this.#configurations.delete(name);
    // As in Kubernetes, deleting a ConfigMap or Secret does not affect running Pods.
    if (entry === undefined) return [];
    if (ref.kind === "Pod") this.#pods.set(name, entry);
    else this.#configurations.set(name, readConfiguration(entry));
    return [...this.#pods.values()].filter((pod) => this.#dependencies.get(pod)?.has(name));
  }

  async inspect(ref: ResourceRef): Promise<Omit<LiveState, "ref">> {
    const pod = this.#pods.get(this.nameOf(ref));
    if (pod === undefined) return { ready: null, reason: null, object: {} };
    const object: Record<string, unknown> = {};
    const { units, waitsFor } = this.render(pod);
    let reason: string | null = null;
    for (const { name } of units) {
      const state = await this.#options.inspect(name, "Service");
      object[name.replace(/\.service$/, "")] = state.object;
      if (state.ready !== true)
        reason ??= waitsFor ? `it waits for ${waitsFor}` : `${name}: ${state.reason}`;
    }
    return { ready: reason === null, reason, object };
  }

  #renderPod(entry: StoredEntry): Rendered {
    const dependencies = new Set<string>();
    this.#dependencies.set(entry, dependencies);
    const lookups = new Lookups((kind, name) => {
      const key = this.nameOf({ ...entry.ref, kind, name });
      dependencies.add(key);
      return this.#configurations.get(key);
    });
    const unit = this.nameOf(entry.ref);
    const context = {
      name: unit.replace(/\.service$/, ""),
      data: `${dataDirectory}/${unit}`,
      hostname: this.#options.hostname,
      runtime: this.#options.runtime,
    };
    return renderPod(entry, context, lookups);
  }
}
