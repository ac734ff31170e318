/** The resources of a benchmark, and what each of them must hold. */

import { hash } from "node:crypto";
import { type Capabilities, formatReference, type Resource, type ResourceRef } from "@engenho/sdk";
import { Fixtures, type Manifest } from "../checks/fixtures/fixtures.ts";
import { domainOf } from "../checks/fixtures/kind-capabilities.ts";
import type { Subject } from "../subject/subject.ts";

/** With it, one of the suite's manifests has about 1 kB. */
const valueLength = 900;

/** Room for the rest of a manifest, where bodies are limited. */
const otherBytes = 800;

/** Resources are numbered from 0. Each write gives one a new value. */
export class Workload {
  readonly fixtures: Fixtures;
  readonly size: number;
  readonly #valueLength: number;
  /** How often each resource has been written. */
  readonly #versions: Uint32Array;
  #turn = 0;

  constructor(capabilities: Capabilities, subject: Subject, size: number) {
    this.fixtures = new Fixtures(capabilities, subject);
    this.size = size;
    this.#versions = new Uint32Array(size);
    const { kinds, maxBodyBytes, assuredBodyBytes = Infinity } = capabilities;
    const limit = domainOf(kinds, this.fixtures.kind)?.maxBodyBytes ?? maxBodyBytes;
    this.#valueLength = Math.min(valueLength, Math.min(limit, assuredBodyBytes) - otherBytes);
  }

  /** The names do not sort by number, as a real store's do not sort by age. */
  refOf(index: number): ResourceRef {
    return this.fixtures.ref(`b${hash("sha1", String(index)).slice(0, 4)}-${index}`);
  }

  /** The next resources in turn. They differ from each other. */
  pick(count: number): number[] {
    return Array.from({ length: Math.min(count, this.size) }, () => this.#turn++ % this.size);
  }

  /** The manifest that the resource must hold from now on. */
  next(index: number): Manifest {
    this.#versions[index] = (this.#versions[index] ?? 0) + 1;
    return this.fixtures.manifestOf(this.refOf(index), { value: this.#valueOf(index) });
  }

  isCurrent(index: number, resource: Resource): boolean {
    return this.fixtures.valueOf(resource) === this.#valueOf(index);
  }

  /** Throws unless these are all the resources, each once and with its last value. */
  checkAll(items: readonly Resource[], when: string): void {
    const byName = new Map(items.map((item) => [item.ref.name, item]));
    const indexes = Array.from({ length: this.size }, (_, index) => index);
    this.check(
      indexes.map((index) => [index, byName.get(this.refOf(index).name)]),
      when,
    );
    if (items.length !== this.size)
      throw new Error(`${when}, a list has ${items.length} resources instead of ${this.size}`);
  }

  /** Throws if one of these resources is missing, or does not have its last value. */
  check(found: readonly (readonly [index: number, Resource | undefined])[], when: string): void {
    const missing = found.filter(([, resource]) => resource === undefined);
    const stale = found.filter(([index, resource]) => resource && !this.isCurrent(index, resource));
    const wrong = missing.length > 0 ? missing : stale;
    const [first] = wrong;
    if (first === undefined) return;
    const what = missing.length > 0 ? "are missing" : "lack their last acknowledged write";
    const example = formatReference(this.refOf(first[0]));
    throw new Error(
      `${when}, ${wrong.length} of ${found.length} resources ${what}, such as ${example}`,
    );
  }

  /** No two values share anything that a store could compress or cache. */
  #valueOf(index: number): string {
    const outputLength = Math.floor(this.#valueLength / 2);
    return `v${hash("shake128", `${index} ${this.#versions[index]}`, { outputLength })}`;
  }
}
