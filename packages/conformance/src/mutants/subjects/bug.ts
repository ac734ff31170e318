/** Replaces methods of a correct backend with buggy ones. */

import type { Subject } from "../../index.ts";
import { createInMemoryBackend, type BackendOptions, type StoreBackend } from "@engenho/sdk";
import { bodyLimit } from "./body-limit.ts";
import type { Reached } from "../mutant.ts";

/** Given a correct backend, returns the members to replace. */
export type Bug = (inner: StoreBackend, reached: Reached) => Partial<StoreBackend>;

/** The backend with the bug's members in place of its own. */
export function withBug(inner: StoreBackend, bug: Bug, reached: Reached): StoreBackend {
  const parts = bug(inner, reached);
  return new Proxy(inner, {
    get(target, key) {
      if (Object.hasOwn(parts, key)) return Reflect.get(parts, key);
      const own: unknown = Reflect.get(target, key);
      return typeof own === "function" ? own.bind(target) : own;
    },
  });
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
