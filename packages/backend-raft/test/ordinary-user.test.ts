/** A member run by an unprivileged user. */

import { execFile } from "node:child_process";
import { chownSync, copyFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { etcd, serverForTests } from "@engenho/testbed";
import { expect, test } from "vitest";
import { planNode } from "./member-support.ts";

const server = await serverForTests(etcd);
/** The uid of `nobody`, if the tests run as root. */
const user = process.getuid?.() || 65_534;

/**
 * Imports everything before dropping privileges, because that user may be unable to read the
 * repository.
 */
const script = `
  import "./src/open-raft-member.ts";
  import { createRaftBackend } from "./src/index.ts";
  const [, options, user] = process.argv;
  process.chdir("/");
  if (process.getuid() === 0) {
    process.setgroups([]);
    process.setgid(Number(user));
    process.setuid(Number(user));
  }
  const store = await createRaftBackend(JSON.parse(options));
  const manifest = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } };
  await store.apply("json", Buffer.from(JSON.stringify(manifest)));
  console.log(process.getuid(), store.resourceCount());
  await store.close();
`;

test.skipIf(server === undefined)("a member starts and accepts writes without root", async () => {
  const node = await planNode();
  const directory = dirname(node.logDir);
  const program = join(directory, "etcd");
  copyFileSync(node.etcd ?? "", program);
  if (process.getuid?.() === 0) chownSync(directory, user, user);
  const flags = ["--no-warnings", "--conditions=@engenho/source", "--input-type=module"];
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [...flags, "--eval", script, JSON.stringify({ ...node, etcd: program }), String(user)],
    { cwd: fileURLToPath(new URL("..", import.meta.url)) },
  );
  expect(stdout).toBe(`${user} 1\n`);
});
