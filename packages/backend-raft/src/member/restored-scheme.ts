/**
 * Follows the scheme that the user gave `etcdutl snapshot restore` for the peers. The members dial
 * the URLs in their data, so they never meet if they listen with the other scheme.
 */

import { createReadStream, existsSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { MemberRecord } from "./member-file.ts";
import { areLocal, withScheme } from "./self-signed-peers.ts";

/** A new or restored log begins with its members, in JSON. etcd removes this file in time. */
const firstLogFile = "member/wal/0000000000000000-0000000000000000.wal";
const headBytes = 64 * 1024;

/** For a member without `tls`. The record changes only if its log names exactly one scheme. */
export async function withSchemeOfLog(
  dataDirectory: string,
  record: MemberRecord,
): Promise<MemberRecord> {
  const path = join(dataDirectory, firstLogFile);
  if (!areLocal(record.peers) || !existsSync(path)) return record;
  const head = await text(createReadStream(path, { end: headBytes }));
  const [scheme, other] = (["http", "https"] as const).filter((one) =>
    head.includes(`"peerURLs":["${withScheme(record.peers, one)[record.nodeId]}"]`),
  );
  if (scheme === undefined || other !== undefined) return record;
  const { selfSigned: _, ...rest } = record;
  const peers = withScheme(record.peers, scheme);
  return { ...rest, peers, ...(scheme === "https" && { selfSigned: true }) };
}
