/** What every part of one store's driver needs to know. */

import type { StoredEntry } from "@engenho/sdk";
import type { ApiClient } from "./api/api-client.ts";
import type { Feed } from "./feed.ts";
import type { Mapping } from "./objects/applied-manifest.ts";

/** A store in a cluster. */
export interface StoreParts {
  readonly client: ApiClient;
  readonly feed: Feed;
  /** Applies under way, by revision: their events need not be unpacked. */
  readonly writing: Map<string, { entry: StoredEntry; manifest: Mapping }>;
  /** The value of its label. */
  readonly store: string;
  /** Empty but in tests: before namespaces and cluster-scoped names, it lets stores with equal references share a cluster. */
  readonly prefix: string;
  readonly kinds: readonly string[] | undefined;
  readonly namespaces: readonly string[] | undefined;
  readonly adopt: boolean;
  readonly createNamespaces: boolean;
  readonly timeoutMs: number;
}
