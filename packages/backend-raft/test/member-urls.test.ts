/** Where a member listens. */

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { etcdArguments } from "../src/member/etcd-arguments.ts";
import { writeMember } from "../src/member/member-file.ts";
import { bindable, checkUrl, defaultClientUrl } from "../src/member/member-urls.ts";
import { checkMemberOptions, dataDirectory, planMember } from "../src/member/plan-member.ts";
import { makeDirectory } from "./member-support.ts";

test("the default client port is one below the peer port", () => {
  expect(defaultClientUrl("https://10.0.0.1:2380")).toBe("https://10.0.0.1:2379");
  expect(defaultClientUrl("http://[::1]:12380")).toBe("http://[::1]:12379");
});

test("etcd binds a given IP address, and all addresses for a host name", () => {
  expect(bindable("https://10.0.0.1:2380")).toBe("https://10.0.0.1:2380");
  expect(bindable("http://[::1]:2380")).toBe("http://[::1]:2380");
  expect(bindable("http://localhost:2380")).toBe("http://localhost:2380");
  expect(bindable("https://node1.example:2380")).toBe("https://0.0.0.0:2380");
});

test("a trailing slash on a URL is ignored", () => {
  const policy = { hasTls: false, insecure: false };
  expect(checkUrl("clientUrl", "http://127.0.0.1:2379/", policy)).toBe("http://127.0.0.1:2379");
});

test.for([
  ["http://node1.example:2380", "http://127.0.0.1:2379"],
  ["http://127.0.0.1:2380", "http://node1.example:2379"],
] as const)(
  "a restart on the recorded %s and %s needs insecure again",
  async ([peer, clientUrl]) => {
    const logDir = makeDirectory();
    const record = { nodeId: "1", peers: { 1: peer }, clientUrl, joined: true };
    await writeMember(logDir, record);
    mkdirSync(join(dataDirectory(logDir), "member/wal"), { recursive: true });
    const plan = (insecure: boolean) =>
      planMember(
        logDir,
        checkMemberOptions({ nodeId: 1, logDir, insecure, allowLocalUsers: !insecure }),
      );
    await expect(plan(false)).rejects.toThrow(TypeError);
    expect(await plan(true)).toEqual(record);
  },
);

// A refused client shows neither which flag refused it, nor what the peer URL requires.
test("with TLS, both URLs require a certificate from the given authority", async () => {
  const logDir = makeDirectory();
  const peers = { 1: "https://127.0.0.1:2380" };
  const record = { nodeId: "1", peers, clientUrl: "https://127.0.0.1:2379", joined: false };
  const ca = join(logDir, "tls/ca.pem");
  expect(await etcdArguments(logDir, record, { tls: { ca: "a", cert: "b", key: "c" } })).toEqual(
    expect.arrayContaining([
      "--client-cert-auth",
      `--trusted-ca-file=${ca}`,
      "--peer-client-cert-auth",
      `--peer-trusted-ca-file=${ca}`,
    ]),
  );
});
