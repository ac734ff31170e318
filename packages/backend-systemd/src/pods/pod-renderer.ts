/** Makes units of Pods, and has them read ConfigMaps and Secrets of the same store. */

import type { LiveState, ResourceRef, StoredEntry } from "@engenho/sdk";
import { dataDirectory } from "../data-files.ts";
import type { LookAtUnit } from "../live-unit.ts";
import { checkNamespace } from "../manifest.ts";
import type { Rendered, Renderer } from "../unit.ts";
import { type Configuration, Lookups, readConfiguration } from "./configuration.ts";
import { label } from "./container.ts";
import { type PodPlace, renderPod } from "./render-pod.ts";

/** `prefix` stands before the names of all units of the store. */
type Host = Pick<PodPlace, "hostname" | "runtime"> & Readonly<{ look: LookAtUnit; prefix: string }>;

/** Knows what is stored, by the names that {@link nameOf} gives. */
export class PodRenderer implements Renderer {
  readonly #host: Host;
  readonly #configurations = new Map<string, Configuration>();
  readonly #pods = new Map<string, StoredEntry>();
  /** The ConfigMaps and Secrets that a pod asked for when it was last rendered. */
  readonly #asked = new WeakMap<StoredEntry, ReadonlySet<string>>();

  constructor(host: Host) {
    this.#host = host;
  }

  render(entry: StoredEntry): Rendered {
    checkNamespace(entry.ref, label);
    if (entry.ref.kind === "Pod") return this.#renderPod(entry);
    readConfiguration(entry);
    return { units: [] };
  }

  readonly orderOf = ({ kind }: ResourceRef): number => (kind === "Pod" ? 1 : 0);

  /** Kubernetes' names have no underscore. */
  nameOf({ kind, namespace, name }: ResourceRef): string {
    const end = kind === "Pod" ? "service" : kind.toLowerCase();
    return `${this.#host.prefix}${namespace}_${name}.${end}`;
  }

  mainOf(unit: string): string {
    const [namespace, pod, container] = unit.slice(this.#host.prefix.length).split("_");
    if (container === undefined || !unit.startsWith(this.#host.prefix)) return unit;
    return `${this.#host.prefix}${namespace}_${pod}.service`;
  }

  note(ref: ResourceRef, entry: StoredEntry | undefined): readonly StoredEntry[] {
    const name = this.nameOf(ref);
    this.#pods.delete(name);
    this.#configurations.delete(name);
    // Pods that run go on without what is removed, as in Kubernetes.
    if (entry === undefined) return [];
    if (ref.kind === "Pod") this.#pods.set(name, entry);
    else this.#configurations.set(name, readConfiguration(entry));
    return [...this.#pods.values()].filter((pod) => this.#asked.get(pod)?.has(name));
  }

  async look(ref: ResourceRef): Promise<Omit<LiveState, "ref">> {
    const pod = this.#pods.get(this.nameOf(ref));
    if (pod === undefined) return { ready: null, reason: null, object: {} };
    const object: Record<string, unknown> = {};
    const { units, waitsFor } = this.render(pod);
    let reason: string | null = null;
    for (const { name } of units) {
      const state = await this.#host.look(name, "Service");
      object[name.replace(/\.service$/, "")] = state.object;
      if (state.ready !== true)
        reason ??= waitsFor ? `it waits for ${waitsFor}` : `${name}: ${state.reason}`;
    }
    return { ready: reason === null, reason, object };
  }

  #renderPod(entry: StoredEntry): Rendered {
    const asked = new Set<string>();
    this.#asked.set(entry, asked);
    const lookups = new Lookups((kind, name) => {
      const place = this.nameOf({ ...entry.ref, kind, name });
      asked.add(place);
      return this.#configurations.get(place);
    });
    const unit = this.nameOf(entry.ref);
    const place = { name: unit.replace(/\.service$/, ""), data: `${dataDirectory}/${unit}` };
    return renderPod(entry, { ...place, ...this.#host }, lookups);
  }
}
