/** Counts a subject's open handles and running hooks, as a server would count connections. */

import { type StoreBackend, wrapBackend } from "@engenho/sdk";
import { currentRequirement, type Subject } from "../../src/index.ts";

export interface Counted {
  readonly subject: Subject;
  /** The highest count of each requirement, and of the whole run under `all`. */
  readonly peaks: ReadonlyMap<string, number>;
}

export function countHandles(inner: Subject): Counted {
  const counts = new Map<string, number>();
  const peaks = new Map<string, number>();
  const take = (): (() => void) => {
    const keys = ["all", currentRequirement() ?? ""];
    for (const key of keys) {
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);
      peaks.set(key, Math.max(count, peaks.get(key) ?? 0));
    }
    return () => {
      for (const key of keys.splice(0)) counts.set(key, (counts.get(key) ?? 0) - 1);
    };
  };
  const opening = async (open: () => Promise<StoreBackend>): Promise<StoreBackend> => {
    const release = take();
    try {
      const backend = await open();
      return wrapBackend(backend, { close: () => backend.close().finally(release) });
    } catch (error) {
      release();
      throw error;
    }
  };
  const { reopen, crash, compact, cleanup } = inner;
  const subject: Subject = {
    ...inner,
    get endpoint() {
      return inner.endpoint;
    },
    open: (context) => opening(() => inner.open(context)),
    ...(reopen && { reopen: (context) => opening(() => reopen(context)) }),
    ...(crash && { crash: (context, image) => opening(() => crash(context, image)) }),
    ...(compact && { compact: (context) => compact(context).finally(take()) }),
    ...(cleanup && { cleanup: (context) => cleanup(context).finally(take()) }),
  };
  return { subject, peaks };
}
