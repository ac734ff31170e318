/** A store returns the envelopes that it has acknowledged, whatever their format and payload. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { encodeEnvelope, type StoreBackend } from "@engenho/sdk";
import {
  etcd,
  findServer,
  openWorkspace,
  postgres,
  serverForTests,
  startEtcd,
  startPostgres,
} from "@engenho/testbed";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { openMyBackend } from "../object-files/open.ts";
import { expectRoundTrip } from "./round-trip.ts";

const lacksServer = !(await serverForTests(etcd)) || !(await serverForTests(postgres));

const known = ["json", "yaml", "hcl", "native", undefined];
const formats = fc.oneof(
  { arbitrary: fc.constantFrom(...known), weight: 4 },
  { arbitrary: fc.stringMatching(/^[a-z][a-z\d]{0,9}$/), weight: 1 },
);
const texts = fc.constantFrom(
  "",
  "{ /* a comment */ }",
  "data: {url: http://shop/?page=2}",
  'job "a" { namespace = var.ns }',
);
const payloads = fc.oneof(
  fc.uint8Array(),
  fc.oneof(texts, fc.json(), fc.string()).map((text) => Buffer.from(text)),
);
const contents = fc.array(fc.record({ format: formats, payload: payloads }), {
  minLength: 8,
  maxLength: 8,
});

async function expectAnyPayloadKept(open: () => Promise<StoreBackend>) {
  const property = fc.property(contents, async (all) => {
    const accepted: Uint8Array[] = [];
    const refused: Uint8Array[] = [];
    for (const [index, { format, payload }] of all.entries()) {
      const ref = {
        kind: index % 2 === 0 ? "Job" : "Secret",
        namespace: "shop",
        name: `n${index}`,
      };
      const envelope = encodeEnvelope({ ref, payload, ...(format !== undefined && { format }) });
      (known.includes(format) ? accepted : refused).push(envelope);
    }
    for (const envelope of refused) {
      await using store = await open();
      await expect(store.apply("native", envelope)).rejects.toMatchObject({
        code: "unsupported_format",
      });
    }
    await expectRoundTrip(open, accepted);
  });
  await fc.assert(property, { numRuns: 8, seed: Number(process.env["SEED"]) });
}

async function newPath(name: string) {
  const workspace = await openWorkspace();
  onTestFinished(() => workspace.close());
  return join(workspace.directory, name);
}

test.for([false, true])("a directory with journal=%s", async (journal) => {
  const root = await newPath("store");
  await expectAnyPayloadKept(() => openStore(`dir:${root}?journal=${journal}`));
});

test("an object store", async () => {
  const location = await newPath("bucket");
  await expectAnyPayloadKept(() => openMyBackend({ location }));
});

test("a mix", async () => {
  const file = await newPath("cluster.yaml");
  const store = { routes: [{ kinds: ["Secret"], store: "./secrets" }], otherwise: "./rest" };
  await writeFile(file, JSON.stringify({ faces: [{ name: "a", protocol: "kubernetes", store }] }));
  await expectAnyPayloadKept(() => openStore(file));
});

test.skipIf(lacksServer)("etcd", async () => {
  await using cluster = await startEtcd({ server: await findServer(etcd) });
  await expectAnyPayloadKept(() =>
    openStore(`etcd://${new URL(cluster.endpoints[0] ?? "").host}/shop`),
  );
});

test.skipIf(lacksServer)("PostgreSQL", async () => {
  await using database = await startPostgres(await findServer(postgres));
  await expectAnyPayloadKept(() => openStore(database.address));
});
