/** Tells the suite how to open my-backend. Run it with `npm run conformance`. */

import { defineSubject, type Subject } from "@engenho/conformance";
import { openMyBackend } from "./src/index.ts";

const subject: Subject = defineSubject({
  name: "my-backend",
  module: import.meta.url,

  // Opens a new, empty store. Each store gets its own directory. For a server, derive a key prefix
  // or a schema from the directory's path.
  open: ({ directory }) => openMyBackend({ location: directory }),

  // Add the hooks below as the backend declares more. The end of a run names those that it lacks.
  //
  // Removes what a store keeps outside its directory:
  //   cleanup: ({ directory }) => deleteKeys(prefixOf(directory)),
  //
  // For `durability` or `sharing`. Opens the same store again, possibly while it is still open:
  //   reopen: ({ directory }) => openMyBackend({ location: directory }),
  //
  // For `durability`. Copies the store as it is now and opens the copy. Finish the copy before the
  // first await, or copy in one transaction on a server:
  //   crash: ({ directory }, copy) => {
  //     cpSync(directory, copy.directory, { recursive: true });
  //     return openMyBackend({ location: copy.directory });
  //   },
  //
  // For `durability`. Corrupts one resource of a closed store:
  //   damage: { truncate: ({ directory }, ref) => truncate(fileOf(directory, ref), 20) },
  //
  // For `durability: "power-loss"`. Like `crash`, but drops data that was not synced. If you cannot
  // simulate that, declare "process":
  //   cutPower: (store, copy) => …,
  //
  // For a driver with `changes`. Breaks the open handles' connections, and trims the change
  // history:
  //   disconnect: ({ directory }) => killClientsOf(prefixOf(directory)),
  //   compact: ({ directory }) => trimStream(prefixOf(directory)),
  //
  // For a TCP server. The suite then breaks connections through a relay, so `open` and `reopen`
  // must connect to `context.endpoint` whenever that is set:
  //   endpoint: { host: "127.0.0.1", port: 6379 },
  //
  // For `externalWrites` without `sharing: "shared"`. Writes directly to the system:
  //   outside: async ({ directory }) => ({ put: async (envelope) => …, remove: async (ref) => … }),
  //
  // Makes the system fail permanently, so that the driver throws a StoreFailedError:
  //   fail: async ({ directory }) => void failing.add(directory),
  //
  // For a system that validates objects and would refuse the suite's manifests:
  //   manifest: { write: ({ kind, name, namespace, value }) => …, read: (format, body) => … },
  //
  // Requirements that you know fail, with the reason. An entry that passes is reported as a
  // failure:
  //   knownFailures: { "CORE-072": "the database orders by UTF-16" },
});

export default subject;
