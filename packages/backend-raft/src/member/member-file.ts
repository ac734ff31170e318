/** Reads and writes `member.json`, which holds what a node needs in order to restart. */

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { BackendError } from "@engenho/sdk";
import { replaceFile } from "@engenho/sdk/files";

/** The content of `member.json`. */
export interface MemberRecord {
  readonly nodeId: string;
  /** The peer URL of every founding node, including this one, by id. */
  readonly peers: Readonly<Record<string, string>>;
  readonly clientUrl: string;
  /** Whether the `https` URLs in `peers` are served with certificates that etcd makes itself. */
  readonly selfSigned?: boolean;
  /** Whether the node has ever joined a quorum. If it has, its Raft log must exist. */
  readonly joined: boolean;
}

const FORMAT = 1;

/**
 * Reads `member.json`, or returns undefined if it does not exist.
 *
 * @throws BackendError `corrupt` if the file is invalid.
 */
export async function readMember(directory: string): Promise<MemberRecord | undefined> {
  const path = join(directory, "member.json");
  const text = await readFile(path, "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw error;
  });
  if (text === undefined) return undefined;
  try {
    const { format, ...record } = JSON.parse(text) as MemberRecord & { readonly format: number };
    const { nodeId, peers, clientUrl } = record;
    if (format === FORMAT && typeof peers[nodeId] === "string" && typeof clientUrl === "string")
      return record;
  } catch {}
  throw new BackendError("corrupt", `${path} is corrupt or was not written by this backend`);
}

/** Replaces `member.json` atomically and durably. */
export async function writeMember(directory: string, record: MemberRecord): Promise<void> {
  const path = join(directory, "member.json");
  const text = JSON.stringify({ format: FORMAT, ...record }, null, 2);
  await replaceFile(path, Buffer.from(`${text}\n`), { mode: 0o600 });
}
