/** The store itself: a file for each resource, with its revision and its envelope. Units are made from these. */

import { createHash, randomUUID } from "node:crypto";
import { closeSync, constants, openSync } from "node:fs";
import { mkdir, open, readdir, readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import {
  BackendError,
  type DamagedEntry,
  type ResourceRef,
  type Revision,
  type StoredEntry,
  StoreFailedError,
} from "@engenho/sdk";
import { fileError, removeFile, replaceFile } from "@engenho/sdk/files";
import { tryLock } from "fs-native-extensions";

/** The first word of every file. */
const version = "engenho-systemd/1";

/** A record that cannot be read: its place tells whose it is. */
export type DamagedRecord = DamagedEntry & { readonly ref: ResourceRef };

/** A directory of records that is open here and nowhere else. */
export class Records {
  /** Tells this store's units from those of others. It stays when the directory is moved. */
  readonly id: string;
  readonly #directory: string;
  readonly #lock: number;

  private constructor(directory: string, lock: number, id: string) {
    this.#directory = directory;
    this.#lock = lock;
    this.id = id;
  }

  /** @throws BackendError `locked` if another handle has it, `unsupported` for a version that this one does not know. */
  static async open(directory: string, kinds: readonly string[]): Promise<Records> {
    const places = kinds.map((kind) => join(directory, kind));
    for (const place of places) await mkdir(place, { recursive: true, mode: 0o700 });
    // A bare descriptor: garbage collection closes a FileHandle, and the lock with it.
    const flags = constants.O_RDWR | constants.O_CREAT | constants.O_NOFOLLOW;
    const lock = openSync(join(directory, "_lock"), flags, 0o600);
    try {
      const reason = `the store ${directory} is open in another process or handle`;
      if (!tryLock(lock)) throw new BackendError("locked", reason);
      // These directories, and what a killed process has renamed in them, may not be on the disk yet.
      await Promise.all([...new Set(places.flatMap(withParents))].map(syncDirectory));
      return new Records(directory, lock, await identify(directory));
    } catch (error) {
      closeSync(lock);
      throw error;
    }
  }

  /** Every record; removes what a process that was killed has left unfinished. */
  async load(): Promise<{ entries: StoredEntry[]; damaged: DamagedRecord[] }> {
    const entries: StoredEntry[] = [];
    const damaged: DamagedRecord[] = [];
    for (const file of await readdir(this.#directory, { recursive: true })) {
      const [kind = "", place] = file.split("/");
      if (place?.startsWith(".engenho-") === true) await rm(join(this.#directory, file));
      else if (place !== undefined) {
        const [name = "", namespace] = place.split(":").toReversed();
        const ref = { kind, name, ...(namespace === undefined ? {} : { namespace }) };
        try {
          entries.push((await this.read(ref)) as StoredEntry);
        } catch (error) {
          const { reason } = BackendError.from(error);
          const known = { kind, name, namespace: namespace ?? null };
          damaged.push({ where: join(this.#directory, file), reason, known, ref });
        }
      }
    }
    return { entries, damaged };
  }

  /** @throws BackendError `corrupt` for a record that is not as it was written. */
  async read(ref: ResourceRef): Promise<StoredEntry | undefined> {
    const bytes = await readIfThere(this.#path(ref));
    if (bytes === undefined) return undefined;
    const end = bytes.indexOf("\n");
    const [found, revision, hash] = bytes.subarray(0, end).toString().split(" ");
    const envelope = bytes.subarray(end + 1);
    if (found !== version || hash !== hashOf(envelope))
      throw new BackendError("corrupt", "it is cut short or was changed");
    return { ref, revision: revision as Revision, envelope };
  }

  /** Resolves when the record is on the disk. */
  async put({ ref, revision, envelope }: StoredEntry): Promise<void> {
    const head = `${version} ${revision} ${hashOf(envelope)}\n`;
    await vouch(replaceFile(this.#path(ref), Buffer.concat([Buffer.from(head), envelope])));
  }

  async remove(ref: ResourceRef): Promise<void> {
    await vouch(removeFile(this.#path(ref)));
  }

  /** Lets others open the store. */
  close(): void {
    closeSync(this.#lock);
  }

  /** Names and namespaces have no colon. */
  #path({ kind, namespace, name }: ResourceRef): string {
    return join(this.#directory, kind, namespace === undefined ? name : `${namespace}:${name}`);
  }
}

function withParents(path: string): readonly string[] {
  return path === "/" ? [path] : [path, ...withParents(dirname(path))];
}

async function syncDirectory(path: string): Promise<void> {
  let directory;
  try {
    directory = await open(path);
    await directory.sync();
  } catch (error) {
    // Above the store: another user's directory, or a filesystem such as /proc.
    if (!/^(EACCES|EINVAL|EROFS)$/.test((error as NodeJS.ErrnoException).code ?? "")) throw error;
  } finally {
    await directory?.close();
  }
}

/** The id that the store was given when it was made. */
async function identify(directory: string): Promise<string> {
  const path = join(directory, "_store");
  const bytes = await readIfThere(path);
  const [found, id] = bytes?.toString().trim().split(" ") ?? [version, randomUUID()];
  if (found !== version || id === undefined)
    throw new BackendError("unsupported", `${path} is not of the version that is read here`);
  if (bytes === undefined) await replaceFile(path, Buffer.from(`${version} ${id}\n`));
  return id;
}

/** @throws StoreFailedError where the disk has not kept a change: it says nothing of it when it is asked once more. */
async function vouch(change: Promise<unknown>): Promise<void> {
  await change.catch((error: BackendError) => {
    if (error.outcome !== "unknown") throw error;
    throw new StoreFailedError(error.reason, { cause: error });
  });
}

async function readIfThere(path: string): Promise<Buffer | undefined> {
  return await readFile(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw fileError(error, `read ${path}`);
  });
}

function hashOf(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}
