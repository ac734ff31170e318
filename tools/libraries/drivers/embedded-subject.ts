/** The subject of a database that keeps its files in the store's directory. */

import type { Subject } from "@engenho/conformance";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { copyDirectory } from "@engenho/sdk/files";

export interface EmbeddedDatabase {
  readonly name: string;
  open(directory: string): Promise<StoreBackend>;
  /** Cuts off the end of a resource's envelope, in a closed store. */
  truncate(directory: string, ref: ResourceRef): Promise<void>;
}

export function embeddedSubject(database: EmbeddedDatabase): Subject {
  return {
    name: database.name,
    open: ({ directory }) => database.open(directory),
    reopen: ({ directory }) => database.open(directory),
    crash({ directory }, survivor) {
      copyDirectory(directory, survivor.directory);
      return database.open(survivor.directory);
    },
    damage: { truncate: ({ directory }, ref) => database.truncate(directory, ref) },
  };
}
