/** Opens a store and runs a local etcd member for it. */

import { mkdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import { BackendError, type ErrorCode, type StoreBackend } from "@engenho/sdk";
import { EtcdClient } from "./etcd/etcd-client.ts";
import { layoutOf } from "./layout.ts";
import { awaitMember } from "./member/await-member.ts";
import { etcdArguments } from "./member/etcd-arguments.ts";
import { checkProgram, checkVersion } from "./member/etcd-program.ts";
import { lockDirectory } from "./member/lock-directory.ts";
import { followMembers } from "./member/follow-members.ts";
import { LogFile } from "./member/log-file.ts";
import { withMember } from "./member/member-driver.ts";
import { writeMember } from "./member/member-file.ts";
import { Member, type RaftMemberStatus } from "./member/member.ts";
import { checkMemberOptions, planMember } from "./member/plan-member.ts";
import { openDriver } from "./open-driver.ts";
import { RaftDriver } from "./raft-driver.ts";
import type { RaftMemberOptions } from "./raft-options.ts";
import { describeValue } from "./describe-value.ts";

/** A store whose process also runs a member of its etcd cluster. */
export interface RaftMemberBackend extends StoreBackend {
  /** The local member. Its status is also in `diagnostics().member`. */
  readonly member: {
    /** The current status of the etcd process. */
    status(): RaftMemberStatus;
    /** The last lines of etcd's log, at most 64 KiB. Each line is a JSON object. */
    logTail(): Promise<readonly string[]>;
  };
}

/** Throws the errors documented on `createRaftBackend`, which adds the backend name and verb. */
export async function openRaftMember(options: RaftMemberOptions): Promise<RaftMemberBackend> {
  const { prefix = "engenho", timeoutMs = 5_000, startTimeoutMs = 60_000, etcd = "etcd" } = options;
  const { minimumVersion = "3.5.13" } = options;
  if (!(startTimeoutMs > 0))
    throw new TypeError(
      `startTimeoutMs must be a positive number, not ${describeValue(startTimeoutMs)}`,
    );
  checkVersion(minimumVersion);
  if (typeof options.logDir !== "string") throw new TypeError("logDir must be a path");
  const settings = checkMemberOptions(options);
  const layout = layoutOf(prefix);
  const logDir = resolve(options.logDir);
  await checkProgram(etcd, minimumVersion);
  const unlock = await openDirectory(logDir);
  const log = new LogFile(join(logDir, "etcd.log"));
  let member: Member | undefined;
  let ended: Promise<void> | undefined;
  const ending = new AbortController();
  const end = (): Promise<void> => {
    ending.abort();
    return (ended ??= (member?.stop() ?? Promise.resolve()).then(unlock));
  };
  try {
    const record = await planMember(logDir, settings);
    await writeMember(logDir, record);
    const command = [etcd, ...(await etcdArguments(logDir, record, options))];
    member = new Member(record, command, log);
    member.start();
    await awaitMember(member, record, { ...options, startTimeoutMs });
    await writeMember(logDir, { ...record, joined: true });
    const { clientUrl } = record;
    const client = new EtcdClient({ ...options, endpoints: [clientUrl], timeoutMs });
    const driver = withMember(new RaftDriver(client, layout), member, end);
    const running = member;
    const handle = { status: () => running.status, logTail: () => log.tail() };
    const store = Object.assign(await openDriver(driver, options), { member: handle });
    void followMembers(client, clientUrl, ending.signal);
    return store;
  } catch (error) {
    await end();
    throw error;
  }
}

const codes: Readonly<Record<string, ErrorCode>> = {
  EACCES: "permission_denied",
  EPERM: "permission_denied",
  EROFS: "permission_denied",
  ENOSPC: "no_space",
};

/** Creates the directory if it is missing, and locks it. */
async function openDirectory(logDir: string): Promise<() => Promise<void>> {
  try {
    await mkdir(logDir, { recursive: true, mode: 0o700 });
    return await lockDirectory(logDir);
  } catch (error) {
    if (!(error instanceof Error) || BackendError.is(error)) throw error;
    const code = codes[(error as NodeJS.ErrnoException).code ?? ""] ?? "unavailable";
    const reason = `cannot use the log directory ${logDir}: ${error.message}`;
    throw new BackendError(code, reason, { outcome: "none", retryable: false, cause: error });
  }
}
