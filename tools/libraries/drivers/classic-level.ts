/** An exclusive store on LevelDB, with atomic restores. */

import { globSync } from "node:fs";
import { BackendError, createBackend, type Driver, StoreFailedError } from "@engenho/sdk";
import { ClassicLevel } from "classic-level";
import { embeddedSubject } from "./embedded-subject.ts";
import { entryOf, keyOf, valueOf } from "./layout.ts";

type Database = ClassicLevel<string, Buffer>;

/** LevelDB would refuse a second open in this process too, but would drop the first one's lock. */
const openHere = new Set<string>();

async function openDatabase(directory: string): Promise<Database> {
  if (openHere.has(directory)) throw locked();
  openHere.add(directory);
  // Without its file CURRENT, LevelDB would start a new database and remove these files.
  const createIfMissing = globSync("*.{ldb,log}", { cwd: directory }).length === 0;
  const db: Database = new ClassicLevel(directory, { valueEncoding: "buffer", createIfMissing });
  try {
    await db.open();
    db.once("closed", () => openHere.delete(directory));
    return db;
  } catch (cause) {
    openHere.delete(directory);
    if ((cause as { cause?: { code?: string } }).cause?.code !== "LEVEL_LOCKED") throw cause;
    throw locked(cause);
  }
}

function locked(cause?: unknown): BackendError {
  return new BackendError("locked", "another handle has the store open", { verb: "open", cause });
}

/** LevelDB goes on appending behind a torn record, and its next open drops all that follows it. */
function rethrow(cause: Error & { code?: string }): never {
  throw cause.code === "LEVEL_IO_ERROR" ? new StoreFailedError(cause.message, { cause }) : cause;
}

function driverOf(db: Database): Driver {
  return {
    async load() {
      const pairs = await db.iterator().all();
      return { entries: pairs.map(([key, value]) => entryOf(key, value)) };
    },
    put: (entry) => db.put(keyOf(entry.ref), valueOf(entry)).catch(rethrow),
    remove: (ref) => db.del(keyOf(ref)).catch(rethrow),
    async replaceAll(entries) {
      const old = await db.keys().all();
      const batch = db.batch();
      for (const key of old) batch.del(key);
      for (const entry of entries) batch.put(keyOf(entry.ref), valueOf(entry));
      await batch.write().catch(rethrow);
    },
    close: () => db.close(),
  };
}

export default embeddedSubject({
  name: "classic-level",
  open: async (directory) =>
    await createBackend(driverOf(await openDatabase(directory)), {
      name: "classic-level",
      capabilities: { durability: "process", sharing: "exclusive" },
    }),
  async truncate(directory, ref) {
    const db = await openDatabase(directory);
    const value = await db.get(keyOf(ref));
    if (value !== undefined) await db.put(keyOf(ref), value.subarray(0, -10));
    await db.close();
  },
});
