/** A minimal wrapper that forwards every call to another backend. */

import type { StoreBackend } from "@engenho/sdk";

/** Forwards each method, except for the given overrides. */
export function delegate(backend: StoreBackend, parts: Partial<StoreBackend> = {}): StoreBackend {
  return {
    ...(backend.live && { live: backend.live.bind(backend) }),
    name: backend.name,
    capabilities: backend.capabilities,
    apply: (...args) => backend.apply(...args),
    get: (...args) => backend.get(...args),
    list: (...args) => backend.list(...args),
    delete: (...args) => backend.delete(...args),
    watch: (...args) => backend.watch(...args),
    snapshot: (...args) => backend.snapshot(...args),
    restore: (...args) => backend.restore(...args),
    resourceCount: () => backend.resourceCount(),
    subscriberCount: () => backend.subscriberCount(),
    diagnostics: () => backend.diagnostics(),
    close: () => backend.close(),
    [Symbol.asyncDispose]: () => backend[Symbol.asyncDispose](),
    ...parts,
  };
}
