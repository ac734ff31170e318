/** Another handle of a store as somebody who writes behind the first one's back. */

import {
  BackendError,
  decodeEnvelope,
  formatReference,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { assertEqual } from "./assertions.ts";
import { fixturesOf } from "../fixtures/fixtures.ts";
import { shows } from "./shows.ts";
import type { OutsideWriter } from "../runner/subject.ts";

/**
 * Writes what an envelope has, in a format that the handle takes. A handle whose reads may be behind judges a write by what
 * it knows: it is given the time to learn what the first one knows of the resource.
 */
export function throughHandle(other: StoreBackend, first: StoreBackend): OutsideWriter {
  const isCurrent = other.capabilities.reads === "linearizable";
  const catchUp = async (ref: ResourceRef): Promise<void> => {
    if (isCurrent) return;
    const what = `${formatReference(ref)} as another handle shows it before it writes`;
    await shows(other, async () =>
      assertEqual(await known(other, ref), await known(first, ref), what),
    );
  };
  return {
    put: async (envelope) => {
      const { ref, format = "native", payload } = decodeEnvelope(envelope);
      await catchUp(ref);
      const isLabelled = format !== "native" && !other.capabilities.formats.includes("native");
      await (isLabelled ? other.apply(format, payload) : other.apply("native", envelope));
    },
    remove: async (ref) => {
      await catchUp(ref);
      await other.delete(ref);
    },
  };
}

/** The body of a resource, undefined if there is none. */
async function known(backend: StoreBackend, ref: ResourceRef): Promise<Uint8Array | undefined> {
  try {
    return (await backend.get(ref, fixturesOf(backend).fullestFormat(ref.kind))).body;
  } catch (error) {
    if (BackendError.is(error, "not_found")) return undefined;
    throw error;
  }
}
