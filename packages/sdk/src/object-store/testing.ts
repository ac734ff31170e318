/** The hooks of the conformance suite, for stores that `createObjectStoreBackend` opens. */

import { systemClock } from "../backend/index.ts";
import { BackendError } from "../contract/index.ts";
import type { PluginTesting } from "../plugin/index.ts";
import { writeCheckpoint } from "./writer/checkpoints.ts";
import { Committer } from "./writer/committer.ts";
import { createFormat } from "./layout/format.ts";
import { formatKey, Listing } from "./layout/keys.ts";
import type { ObjectStore } from "./object-store.ts";
import { Replica } from "./replica/replica.ts";
import { Requests } from "./client/requests.ts";

/** The suite creates such keys itself, and leaves them behind if it is interrupted. */
const testKeyPrefix = "0-test.";

/**
 * Returns a plugin's `testing` member, except for `scratch`.
 *
 * @param open Returns the objects of the store at an address. Each hook closes them.
 *
 * @example
 * testing: { ...objectStoreTesting(openBucket), scratch: (address, name) => `${address}-${name}` }
 */
export function objectStoreTesting(
  open: (address: string) => ObjectStore | Promise<ObjectStore>,
): Required<Pick<PluginTesting, "destroy" | "copy" | "compact" | "truncate">> {
  async function using<T>(address: string, action: (requests: Requests) => Promise<T>): Promise<T> {
    const requests = new Requests(await open(address), systemClock);
    try {
      return await action(requests);
    } finally {
      await requests.close();
    }
  }

  return {
    destroy: (address) =>
      using(address, async (requests) => {
        const keys = await requests.list("");
        const { numbered, waiting, expiredRequests } = new Listing(keys);
        await requests.remove(keys.filter((key) => key.startsWith(testKeyPrefix)));
        const log = [...numbered, ...waiting].map(({ key }) => key);
        await requests.remove([...log, ...expiredRequests, formatKey]);
      }),

    async copy(from, to) {
      const checkpoint = (await using(from, readLog)).state.toCheckpoint();
      await using(to, async (requests) => {
        const numbered = (await createFormat(requests)) ? [] : (await listAll(requests)).numbered;
        await requests.remove(numbered.map(({ key }) => key).toReversed());
        await writeCheckpoint(requests, checkpoint, checkpoint.position);
      });
    },

    compact: (address) =>
      using(address, async (requests) => {
        const checkpoint = (await readLog(requests)).state.toCheckpoint();
        await writeCheckpoint(requests, checkpoint, checkpoint.position);
        await requests.remove((await listAll(requests)).coveredBy(checkpoint.position));
      }),

    truncate: (address, ref) =>
      using(address, async (requests) => {
        const replica = await readLog(requests);
        const committer = new Committer({
          requests,
          replica,
          clock: systemClock,
          onCommitted() {},
        });
        await committer.write((state) => {
          const envelope = state.get(ref)?.envelope;
          if (envelope === undefined)
            throw new BackendError("not_found", "nothing to truncate", { ref });
          return { changes: [{ ref, envelope: envelope.subarray(0, envelope.length >> 1) }] };
        });
      }),
  };
}

async function readLog(requests: Requests): Promise<Replica> {
  const replica = new Replica(requests);
  await replica.catchUp();
  return replica;
}

async function listAll(requests: Requests): Promise<Listing> {
  return new Listing(await requests.list(""));
}
