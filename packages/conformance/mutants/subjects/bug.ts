/** Replaces methods of a correct backend with buggy ones. */

import type { Subject } from "@engenho/conformance";
import {
  createInMemoryBackend,
  type BackendOptions,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import { bodyLimit } from "./body-limit.ts";
import type { Reached } from "../mutant.ts";

/** Given a correct backend, returns the members to replace. */
export type Bug = (inner: StoreBackend, reached: Reached) => Partial<StoreBackend>;

/** The backend with the bug's members in place of its own. */
export function withBug(inner: StoreBackend, bug: Bug, reached: Reached): StoreBackend {
  return wrapBackend(inner, bug(inner, reached));
}

/** The in-memory backend with a bug. */
export function inMemory(
  bug: Bug,
  options: Partial<BackendOptions> = {},
): (reached: Reached) => Subject {
  return (reached) => ({
    name: "in-memory",
    open: async () => {
      const capabilities = { ...bodyLimit, ...options.capabilities };
      return withBug(await createInMemoryBackend({ ...options, capabilities }), bug, reached);
    },
  });
}
