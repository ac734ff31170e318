/** A conformance subject: a mix of memory, a directory and an etcd cluster. */

import { createHash } from "node:crypto";
import { join } from "node:path";
import { createFsBackend } from "@engenho/backend-fs";
import { createRaftBackend } from "@engenho/backend-raft";
import { defineSubject, samplesFrom, type StoreContext, type Subject } from "@engenho/conformance";
import {
  createInMemoryBackend,
  decodeEnvelope,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { etcd, findServer, startEtcd } from "@engenho/testbed";
import { mix } from "./src/index.ts";

// Started before any requirement runs, so the leak detector does not blame one for it. It exits
// with this process.
const { endpoints } = await startEtcd({ server: await findServer(etcd), size: 1 });

/** The parts of an open mix, and the extra etcd handles used for external writes. */
interface Opened {
  readonly memory: StoreBackend;
  readonly directory: StoreBackend;
  readonly others: StoreBackend[];
}

const opened = new Map<string, Opened>();

/** The kind that goes to memory, in every namespace. */
const inMemory = "Job";

/** The namespace that goes to etcd. The suite writes most of its resources there. */
const inCluster = "default";

const subject: Subject = defineSubject({
  name: "mix of in-memory, filesystem and etcd-raft",
  open,
  reopen: open,
  outside: async (context) => {
    const store = opened.get(context.directory);
    if (store === undefined) throw new Error("the store is not open");
    const cluster = await openCluster(context);
    store.others.push(cluster);
    const writerOf = ({ kind, namespace }: ResourceRef): StoreBackend => {
      if (kind === inMemory) return store.memory;
      return namespace === inCluster ? cluster : store.directory;
    };
    return {
      put: async (envelope) => {
        await writerOf(decodeEnvelope(envelope).ref).apply("native", envelope);
      },
      remove: (ref) => writerOf(ref).delete(ref),
    };
  },
  samples: samplesFrom(new URL("../../examples/manifests", import.meta.url)),
});

export default subject;

async function open(context: StoreContext): Promise<StoreBackend> {
  // The directory's lock prevents a second handle on the mix.
  const root = join(context.directory, "store");
  const directory = await createFsBackend({ root, durability: "process" });
  const memory = await createInMemoryBackend();
  const others: StoreBackend[] = [];
  opened.set(context.directory, { memory, directory, others });
  const store = await mix({
    routes: [
      { kinds: [inMemory], backend: memory },
      { namespaces: [inCluster], backend: await openCluster(context) },
    ],
    otherwise: directory,
  });
  const closeStore = store.close.bind(store);
  const close = async (): Promise<void> => {
    await closeStore();
    await Promise.all(others.map((other) => other.close()));
  };
  return Object.assign(store, { close });
}

/** The etcd prefix is derived from the scratch directory, so each store has its own. */
function openCluster({ directory }: StoreContext): Promise<StoreBackend> {
  const prefix = createHash("sha256").update(directory).digest("hex").slice(0, 16);
  return createRaftBackend({ endpoints, prefix });
}
