/** The option `adapters` adds a format to a store in etcd. */

import type { FormatAdapter } from "@engenho/sdk";
import { etcd, serverForTests } from "@engenho/testbed";
import { expect, test } from "vitest";
import { open, startCluster } from "./support.ts";

const server = await serverForTests(etcd);

test.skipIf(server === undefined)("a resource in an added format survives a reopen", async () => {
  const cluster = await startCluster(server);
  const note: FormatAdapter = {
    name: "note",
    format: "note",
    reference: (body) => ({ kind: "Note", name: new TextDecoder().decode(body) }),
  };
  const first = await open(cluster, { adapters: [note] });
  await first.apply("note", new TextEncoder().encode("todo"));
  await first.close();

  const second = await open(cluster, { adapters: [note] });
  const { body } = await second.get({ kind: "Note", name: "todo" }, "note");
  expect(new TextDecoder().decode(body)).toBe("todo");
});
