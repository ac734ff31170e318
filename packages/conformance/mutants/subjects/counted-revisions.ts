/** Revisions that are plain numbers, from a counter that restarts with each handle. */

import type { Revision, WriteOptions } from "@engenho/sdk";
import type { Bug } from "./bug.ts";
import { distorting } from "./watch-bug.ts";

/**
 * Replaces the backend's revisions with numbers counted from `base`, and calls `onCount` with each.
 */
export function countsFrom(base: number, onCount: (number: number) => void = () => {}): Bug {
  return (inner, reached) => {
    const real = new Map<string, Revision>();
    const shown = (revision: Revision): Revision => {
      const count = base + Number(revision.replace(/^.*-/s, ""));
      onCount(count);
      const number = String(count) as Revision;
      if (real.has(number) && real.get(number) !== revision) reached();
      real.set(number, revision);
      return number;
    };
    const given = (options: WriteOptions | undefined): WriteOptions | undefined => {
      const { ifRevision } = options ?? {};
      if (typeof ifRevision !== "string" || ifRevision === "absent") return options;
      const known = real.get(ifRevision);
      return known === undefined ? options : { ...options, ifRevision: known };
    };
    return {
      apply: async (format, body, options) => {
        const kept = body instanceof Uint8Array ? new Uint8Array(body) : body;
        const result = await inner.apply(format, kept, given(options));
        reached();
        return { ...result, revision: shown(result.revision) };
      },
      delete: (ref, options) => inner.delete(ref, given(options)),
      get: async (...args) => {
        const read = await inner.get(...args);
        return { ...read, revision: shown(read.revision) };
      },
      list: async (...args) => {
        const { items, cursor } = await inner.list(...args);
        return {
          items: items.map((item) => ({ ...item, revision: shown(item.revision) })),
          cursor,
        };
      },
      watch: (...args) => {
        const numbering = distorting(async function* (events) {
          for await (const event of events) {
            if (!("resource" in event)) yield event;
            else {
              const { resource } = event;
              yield { ...event, resource: { ...resource, revision: shown(resource.revision) } };
            }
          }
        });
        return (numbering(inner, reached).watch ?? inner.watch)(...args);
      },
    };
  };
}
