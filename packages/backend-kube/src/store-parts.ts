/** The settings and shared objects of one open store. */

import type { StoredEntry } from "@engenho/sdk";
import type { ApiClient } from "./api/api-client.ts";
import type { Feed } from "./feed.ts";
import type { Mapping } from "./objects/mapping.ts";

export interface StoreParts {
  readonly client: ApiClient;
  readonly feed: Feed;
  /** Applies in flight, by revision. Their watch events reuse the parsed manifest. */
  readonly writing: Map<string, { entry: StoredEntry; manifest: Mapping }>;
  /** The value of the store's label. */
  readonly store: string;
  /**
   * Only test stores have one. It is prepended to namespaces and cluster-scoped names, so that many
   * stores can share a cluster.
   */
  readonly prefix: string;
  readonly kinds: readonly string[] | undefined;
  readonly namespaces: readonly string[] | undefined;
  /** The context's namespace, or `default`. */
  readonly defaultNamespace: string;
  readonly adopt: boolean;
  readonly createNamespaces: boolean;
  readonly timeoutMs: number;
  /** A watch that delivers nothing for this long, not even a bookmark, is reopened. */
  readonly idleWatchMs: number;
}
