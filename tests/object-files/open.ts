/** Opens a my-backend store. */

import type { StoreBackend } from "@engenho/sdk";
import { createObjectStoreBackend } from "@engenho/sdk/object-store";
import { openObjects } from "./driver.ts";

export interface MyBackendOptions {
  /** The directory. In a bucket, this would be the prefix of the keys. */
  readonly location: string;
  /** Whether to create a store that does not exist. Default: true. */
  readonly create?: boolean;
  /** The namespace of manifests that name none. */
  readonly defaultNamespace?: string;
}

/** Opens a shared, linearizable store with atomic restores. */
export function openMyBackend({ location, ...options }: MyBackendOptions): Promise<StoreBackend> {
  return createObjectStoreBackend(openObjects(location), { ...options, name: "my-backend" });
}
