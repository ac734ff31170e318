/** Builds the command line of an etcd member. */

import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { RaftMemberOptions } from "../raft-options.ts";
import type { MemberRecord } from "./member-file.ts";
import { bindable } from "./member-urls.ts";
import { dataDirectory } from "./plan-member.ts";

/**
 * How long etcd keeps old revisions. Only a disconnected handle needs them, and a database that is
 * never compacted fills up.
 */
const HISTORY = "1h";

/** Returns etcd's arguments, and writes the TLS files that they refer to. */
export async function etcdArguments(
  logDir: string,
  { nodeId, peers, clientUrl, selfSigned }: MemberRecord,
  { tls, flags = [] }: Pick<RaftMemberOptions, "tls" | "flags">,
): Promise<readonly string[]> {
  const peerUrl = peers[nodeId] ?? "";
  const cluster = Object.entries(peers).map(([id, url]) => `${id}=${url}`);
  return [
    `--name=${nodeId}`,
    `--data-dir=${dataDirectory(logDir)}`,
    `--listen-peer-urls=${bindable(peerUrl)}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
    `--listen-client-urls=${bindable(clientUrl)}`,
    `--advertise-client-urls=${clientUrl}`,
    `--initial-cluster=${cluster.join(",")}`,
    "--logger=zap",
    "--log-outputs=stderr",
    "--auto-compaction-mode=periodic",
    `--auto-compaction-retention=${HISTORY}`,
    // Any web page may call the JSON gateway. The store itself speaks only gRPC.
    "--enable-grpc-gateway=false",
    ...(tls === undefined ? [] : await tlsArguments(logDir, tls)),
    ...(tls === undefined && selfSigned === true ? ["--peer-auto-tls"] : []),
    ...flags,
  ];
}

/** Requires both peers and clients to present a certificate from the same authority. */
async function tlsArguments(
  logDir: string,
  tls: NonNullable<RaftMemberOptions["tls"]>,
): Promise<readonly string[]> {
  const directory = join(logDir, "tls");
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const put = async (name: string, pem: string | Uint8Array): Promise<string> => {
    const path = join(directory, `${name}.pem`);
    await writeFile(path, pem, { mode: 0o600 });
    return path;
  };
  const ca = await put("ca", tls.ca);
  const cert = await put("cert", tls.cert);
  const key = await put("key", tls.key);
  return ["", "peer-"].flatMap((side) => [
    `--${side}cert-file=${cert}`,
    `--${side}key-file=${key}`,
    `--${side}trusted-ca-file=${ca}`,
    `--${side}client-cert-auth`,
  ]);
}
