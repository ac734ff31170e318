/** The part of a scenario that its watches use. */

import type { Resource, ResourceFormat, StoreBackend } from "@engenho/sdk";
import type { BodyFactory, Entry } from "./bodies.ts";
import type { Model } from "./model.ts";
import type { Random } from "./random.ts";
import type { Population } from "./references.ts";

/** Implemented by `Scenario`, which documents these members. */
export interface WatchHost {
  readonly backend: StoreBackend;
  readonly bodies: BodyFactory;
  readonly model: Model;
  readonly population: Population;
  readonly trace: readonly string[];
  apply(entry: Entry): Promise<void>;
  awaitCall<T>(what: string, call: Promise<T>): Promise<T>;
  awaitLongCall<T>(what: string, call: Promise<T>): Promise<T>;
  format(random: Random, kind: string): ResourceFormat;
  overwriteBody(read: Pick<Resource, "body">): void;
  record(line: string): void;
}
