/** What the suite and a child process that uses a store say to each other. */

import type { ResourceFormat, ResourceRef } from "@engenho/sdk";
import type { StorePlace } from "../../subject/store-place.ts";
import type { SubjectSource } from "../../subject/subject-source.ts";

/** A resource that the parent has written. It has a store of its own, so that no check sees it. */
export interface Marker {
  readonly directory: string;
  readonly ref: ResourceRef;
  readonly format: ResourceFormat;
}

/** How a child finds a store, and how it can tell that its stores are those of the parent. */
export interface Target {
  readonly source: SubjectSource;
  readonly directory: string;
  readonly seed: number;
  readonly place: StorePlace;
  /**
   * A module may do anything on import, so it must find a marker. An address must only lead to the
   * same scratch address: if that is another store in another process, the backend is at fault.
   */
  readonly proof: { readonly marker: Marker } | { readonly scratchAddress: string | undefined };
}

export type ToChild<Request> =
  | { readonly type: "target"; readonly target: Target }
  | { readonly type: "request"; readonly request: Request };

/** Why a child's results would say nothing about the backend. */
export interface Refusal {
  readonly cause: "import" | "other-store";
  readonly reason: string;
}

export type FromChild<Reply> =
  | { readonly type: "loaded" }
  | { readonly type: "ready" }
  | { readonly type: "refused"; readonly refusal: Refusal }
  /** The processes that the subject has started, and that are still running. */
  | { readonly type: "helpers"; readonly helpers: readonly number[] }
  | { readonly type: "reply"; readonly reply: Reply };
