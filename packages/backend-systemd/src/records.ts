/**
 * The store's data: one record file for each resource, with its revision and envelope. Units are
 * rendered from the records.
 */

import { createHash, randomUUID } from "node:crypto";
import { closeSync, constants, existsSync, openSync } from "node:fs";
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import {
  BackendError,
  type DamagedEntry,
  type ResourceRef,
  type Revision,
  type StoredEntry,
  StoreFailedError,
} from "@engenho/sdk";
import { removeFile, replaceFile } from "@engenho/sdk/files";
import { fileError } from "@engenho/sdk/internal";
import { syncDirectory, tryLock } from "@engenho/sdk/internal";

/** The format version, which is the first word of every file. */
const version = "engenho-systemd/1";

/** A word at the end of a record's first line. Releases that do not know it ignore it. */
const restoredWord = "restored";

/** The content of a record. */
export interface RecordedEntry extends StoredEntry {
  /** Whether a restore wrote it. The open after a crash must know that too. */
  readonly isRestored?: boolean;
}

/** A record that cannot be read. Its path gives its reference. */
export type DamagedRecord = DamagedEntry & { readonly ref: ResourceRef };

/** A directory of records, locked for one handle. */
export class Records {
  /**
   * Marks the unit files that belong to this store. It does not change when the directory is moved.
   */
  readonly id: string;
  readonly #directory: string;
  /** Undefined for a read-only handle of a directory without a lock file. */
  readonly #lock: number | undefined;
  readonly #isReadOnly: boolean;

  private constructor(
    directory: string,
    lock: number | undefined,
    id: string,
    isReadOnly: boolean,
  ) {
    this.#isReadOnly = isReadOnly;
    this.#directory = directory;
    this.#lock = lock;
    this.id = id;
  }

  /**
   * @throws BackendError `locked` if another handle has the directory open, or `unsupported` for an
   *   unknown format version.
   */
  static async open(directory: string, kinds: readonly string[]): Promise<Records> {
    const kindDirectories = kinds.map((kind) => join(directory, kind));
    for (const path of kindDirectories) await mkdir(path, { recursive: true, mode: 0o700 });
    // Use a plain descriptor: garbage collection would close a FileHandle, and release the lock.
    const flags = constants.O_RDWR | constants.O_CREAT | constants.O_NOFOLLOW;
    const lock = openSync(join(directory, "_lock"), flags, 0o600);
    try {
      if (!tryLock(lock, import.meta.url)) throw lockedError(directory);
      // These directories, and renames that a killed process made in them, may not be durable yet.
      await Promise.all([...new Set(kindDirectories.flatMap(withParents))].map(syncIfAllowed));
      return new Records(
        directory,
        lock,
        (await readId(directory)) ?? (await createId(directory)),
        false,
      );
    } catch (error) {
      closeSync(lock);
      throw error;
    }
  }

  /** Like `open`, but creates nothing, and shares the lock with other readers. */
  static async openToRead(directory: string): Promise<Records> {
    const id = await readId(directory);
    const path = join(directory, "_lock");
    if (!existsSync(path)) return new Records(directory, undefined, id ?? randomUUID(), true);
    const lock = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW);
    if (tryLock(lock, import.meta.url, { shared: true }))
      return new Records(directory, lock, id ?? randomUUID(), true);
    closeSync(lock);
    throw lockedError(directory);
  }

  /**
   * Reads every record. A writable handle also removes the temporary files that a killed process
   * left.
   */
  async load(): Promise<{ entries: RecordedEntry[]; damaged: DamagedRecord[] }> {
    const entries: RecordedEntry[] = [];
    const damaged: DamagedRecord[] = [];
    if (this.#isReadOnly && !existsSync(this.#directory)) return { entries, damaged };
    for (const file of await readdir(this.#directory, { recursive: true })) {
      const [kind = "", fileName] = file.split("/");
      if (fileName === undefined) continue;
      if (fileName.startsWith(".engenho-")) {
        if (!this.#isReadOnly) await rm(join(this.#directory, file));
        continue;
      }
      const [name = "", namespace] = fileName.split(":").toReversed();
      const ref = { kind, name, ...(namespace === undefined ? {} : { namespace }) };
      try {
        entries.push((await this.read(ref)) as RecordedEntry);
      } catch (error) {
        const { reason } = BackendError.from(error);
        const denied = fileError(error, "read it").code === "permission_denied";
        const known = { kind, name, namespace: namespace ?? null };
        damaged.push({ where: join(this.#directory, file), reason, denied, known, ref });
      }
    }
    return { entries, damaged };
  }

  /** @throws BackendError `corrupt` if the record does not match its checksum. */
  async read(ref: ResourceRef): Promise<RecordedEntry | undefined> {
    const bytes = await readIfExists(this.#path(ref));
    if (bytes === undefined) return undefined;
    const end = bytes.indexOf("\n");
    const [fileVersion, revision, hash, origin] = bytes.subarray(0, end).toString().split(" ");
    const envelope = bytes.subarray(end + 1);
    if (fileVersion !== version || hash !== hashOf(envelope))
      throw new BackendError("corrupt", "the record is truncated or was modified");
    return { ref, revision: revision as Revision, envelope, isRestored: origin === restoredWord };
  }

  /** Resolves when the record is durable. */
  async put({ ref, revision, envelope, isRestored }: RecordedEntry): Promise<void> {
    const origin = isRestored === true ? ` ${restoredWord}` : "";
    const head = `${version} ${revision} ${hashOf(envelope)}${origin}\n`;
    await failStoreIfUncertain(
      replaceFile(this.#path(ref), Buffer.concat([Buffer.from(head), envelope])),
    );
  }

  async remove(ref: ResourceRef): Promise<void> {
    await failStoreIfUncertain(removeFile(this.#path(ref)));
  }

  /** Releases the lock. */
  close(): void {
    if (this.#lock !== undefined) closeSync(this.#lock);
  }

  /** The separator is a colon, which names and namespaces cannot contain. */
  #path({ kind, namespace, name }: ResourceRef): string {
    return join(this.#directory, kind, namespace === undefined ? name : `${namespace}:${name}`);
  }
}

function withParents(path: string): readonly string[] {
  return path === "/" ? [path] : [path, ...withParents(dirname(path))];
}

/**
 * A parent of the store may belong to another user, or be on a filesystem without fsync, such as
 * /proc.
 */
function syncIfAllowed(path: string): Promise<void> {
  return syncDirectory(path, ["EACCES", "EINVAL", "EROFS"]);
}

function lockedError(directory: string): BackendError {
  const reason = `the store ${directory} is open in another process or handle: close that one first`;
  return new BackendError("locked", reason);
}

/** Returns the store's ID, or undefined for a new store. */
async function readId(directory: string): Promise<string | undefined> {
  const path = join(directory, "_store");
  const bytes = await readIfExists(path);
  if (bytes === undefined) return undefined;
  const [fileVersion, id] = bytes.toString().trim().split(" ");
  if (fileVersion !== version || id === undefined)
    throw new BackendError(
      "unsupported",
      `${path} has an unknown format: upgrade @engenho/backend-systemd`,
    );
  return id;
}

async function createId(directory: string): Promise<string> {
  const id = randomUUID();
  await replaceFile(join(directory, "_store"), Buffer.from(`${version} ${id}\n`));
  return id;
}

/**
 * @throws StoreFailedError If the change may not be durable. After a failed fsync, a retry can
 *   succeed although the data is lost.
 */
async function failStoreIfUncertain(change: Promise<unknown>): Promise<void> {
  await change.catch((error: BackendError) => {
    if (error.outcome !== "unknown") throw error;
    throw new StoreFailedError(error.reason, { cause: error });
  });
}

async function readIfExists(path: string): Promise<Buffer | undefined> {
  return await readFile(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw fileError(error, `read ${path}`);
  });
}

function hashOf(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}
