/** CORE 047, 048, 057 and 058: whose the bytes are, and that any will do. */

import { encodeEnvelope, type StoreBackend } from "@engenho/sdk";
import { AliasingBytes } from "../../harness/aliasing-bytes.ts";
import { assertBytes, assertEqual, assertResolves } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf, type Manifest } from "../../harness/fixtures.ts";
import { compare, everyFormat, overwrite, scripted, sizes } from "../../harness/lives/index.ts";
import { coreMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { takesAnything } from "../takes-anything.ts";

export const byteRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-047",
    title:
      "`apply` copies the caller's bytes before it returns: what happens to them afterwards changes nothing, and they are not changed.",
    why: "Callers use buffers again; a store that keeps a view of one changes its content afterwards.",
    fix: "Copy with `slice()` before the first `await`; `subarray` and `Buffer.from(arrayBuffer)` share memory.",
    check: callersBytesAreCopied,
  }),
  coreMust({
    id: "CORE-048",
    title:
      "The bytes that `get` and `list` return are the reader's: overwriting them changes neither the store nor another read.",
    why: "A reader that parses in place or redacts would change what everybody else reads.",
    fix: "Copy the body in each read, or keep what you hand out apart from what you store.",
    check: scripted(overwrite, everyFormat("reads"), compare),
  }),
  coreMust({
    id: "CORE-057",
    title:
      "An empty payload is a payload: a native envelope with one is a resource like any other.",
    why: "An empty payload is legal, and a truth test on its length makes the resource disappear.",
    fix: "Compare with `undefined` rather than by truth, and mind systems that read an empty value as a missing one.",
    appliesTo: (...setup) => takesAnything(setup, "native"),
    check: emptyPayloadIsAResource,
  }),
  coreMust({
    id: "CORE-058",
    title: "Whatever bytes a native envelope has as its payload, they come back exactly.",
    why: "Payloads are bytes; a detour through text changes those that are not UTF-8.",
    fix: "Store binary (a BLOB, a byte column, base64 where only text is taken), never a string made by `TextDecoder`.",
    appliesTo: (...setup) => takesAnything(setup, "native") && setup[0].fidelity === "bytes",
    check: scripted([sizes, 5]),
  }),
];

async function callersBytesAreCopied({ backend, capabilities }: CheckContext): Promise<void> {
  for (const { ref, format, body } of inEveryFormat(backend)) {
    const mine = new AliasingBytes(body);
    const write = backend.apply(format, mine);
    assertBytes(mine, body, "the caller's bytes right after the call");
    mine.fill(0);
    await assertResolves(write, `apply as ${format} of bytes that change after the call`);
    assertBytes(mine, new Uint8Array(body.length), "the caller's bytes after the apply");
    const read = await backend.get(ref, format);
    if (capabilities.fidelity !== "bytes") continue;
    assertBytes(read.body, body, `what was applied as ${format}, after the caller's bytes changed`);
  }
}

/** A manifest in each format that the suite can write and the backend takes. */
function inEveryFormat(backend: StoreBackend): readonly Manifest[] {
  const fixtures = fixturesOf(backend);
  return fixtures.formats.map((format) =>
    fixtures.manifest({ name: `bytes-in-${format}`, value: "original", format }),
  );
}

async function emptyPayloadIsAResource({ backend }: CheckContext): Promise<void> {
  const ref = { kind: "Blob", name: "empty", namespace: "default" };
  const body = encodeEnvelope({ ref, payload: new Uint8Array(0) });
  assertEqual((await backend.apply("native", body)).operation, "created", "operation");
  const read = await assertResolves(backend.get(ref, "native"), "get of an empty payload");
  assertBytes(read.body, body, "get");
  assertEqual(
    (await backend.apply("native", body)).operation,
    "unchanged",
    "operation of the second apply",
  );
}
