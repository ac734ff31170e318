/** A system whose log is an array, so that a test can drop its end as a failover does. */

import {
  type BatchedWrite,
  batchWrites,
  type LoadedStore,
  type LogRecord,
  type PolledLog,
  type PollingDriver,
  type Revision,
  type StoredEntry,
  type Written,
  withPolling,
} from "@engenho/sdk";

/** Its revisions are its positions, unless it has commit ids. */
export class ArrayLog {
  records: LogRecord[] = [];
  calls: string[] = [];
  isConsistent = true;
  /** Runs between the work of each call and its reply. */
  beforeReply: (call: string) => Promise<void> | undefined = () => undefined;
  readonly #hasIds: boolean;
  #commits = 0;

  constructor({ hasIds }: { readonly hasIds: boolean }) {
    this.#hasIds = hasIds;
  }

  entries(): Map<string, StoredEntry> {
    const entries = new Map<string, StoredEntry>();
    for (const change of this.records.flatMap(({ changes }) => changes)) {
      if (change.type === "put") entries.set(change.entry.ref.name, change.entry);
      if (change.type === "remove") entries.delete(change.ref.name);
    }
    return entries;
  }

  write({ ref, entry, expected }: BatchedWrite): Written | "conflict" {
    const found = this.entries().get(ref.name)?.revision ?? "absent";
    if (expected !== undefined && expected !== found) return "conflict";
    const { position: previous, commitId: previousCommitId } = this.#head();
    const commitId = this.#hasIds ? `commit-${this.#commits++}` : undefined;
    const place = { position: previous + 1n, previous, commitId, previousCommitId };
    const revision = (commitId ?? `${place.position}`) as Revision;
    this.records.push({
      ...place,
      changes: [
        entry
          ? { type: "put", entry: { ref, envelope: entry.envelope, revision } }
          : { type: "remove", ref },
      ],
    });
    return { ...place, revision };
  }

  driver(overrides: Partial<PolledLog>): PollingDriver {
    return withPolling(
      {
        load: (): Promise<LoadedStore> =>
          this.#reply("load", {
            ...this.#head(),
            entries: this.entries().values(),
            consistent: this.isConsistent,
          }),
        ...batchWrites((writes) =>
          this.#reply(
            "write",
            writes.map((write) => this.write(write)),
          ),
        ),
        close: async () => {},
      },
      {
        latest: () => {
          const { position, commitId } = this.#head();
          return this.#reply("latest", commitId === undefined ? position : { position, commitId });
        },
        readAfter: (after) =>
          this.#reply("readAfter", this.records.slice(Number(after), Number(after) + 3)),
        ...overrides,
      },
    );
  }

  #head(): { position: bigint; commitId: string | undefined } {
    const commitId = this.records.at(-1)?.commitId ?? (this.#hasIds ? "first" : undefined);
    return { position: BigInt(this.records.length), commitId };
  }

  async #reply<T>(call: string, reply: T): Promise<T> {
    this.calls.push(call);
    await this.beforeReply(call);
    return reply;
  }
}
