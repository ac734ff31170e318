/** Uses a second handle of a shared store as the external writer. */

import {
  BackendError,
  decodeEnvelope,
  formatReference,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { assertEqual } from "./assertions.ts";
import { fixturesOf } from "./fixtures/fixtures.ts";
import { eventually } from "./eventually.ts";
import type { OutsideWriter } from "../subject/subject.ts";

/**
 * Writes envelopes through `other`, in a format that it accepts. If its reads can lag, it first
 * waits until it shows the same resource as `first`, because it validates writes against its own
 * view.
 */
export function throughHandle(other: StoreBackend, first: StoreBackend): OutsideWriter {
  const isCurrent = other === first || other.capabilities.reads === "linearizable";
  const catchUp = async (ref: ResourceRef): Promise<void> => {
    if (isCurrent) return;
    const what = `${formatReference(ref)} read through a second handle, compared with the first handle`;
    await eventually(other, async () =>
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

/** The body of a resource; undefined if it is missing. */
async function known(backend: StoreBackend, ref: ResourceRef): Promise<Uint8Array | undefined> {
  try {
    return (await backend.get(ref, fixturesOf(backend).fullestFormat(ref.kind))).body;
  } catch (error) {
    if (BackendError.is(error, "not_found")) return undefined;
    throw error;
  }
}
