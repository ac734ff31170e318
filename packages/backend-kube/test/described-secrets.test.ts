/** `kubectl describe` hides a Secret's values, and the store's annotation must not show them. */

import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { promisify } from "node:util";
import { encodeEnvelope } from "@engenho/sdk";
import { kubectl, serverForTests } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import type { KubeObject } from "../src/objects/kube-object.ts";
import { envelopeKey } from "../src/objects/marks.ts";
import { controlPlane, open, textOf } from "./support.ts";

const plane = await controlPlane();
const program = await serverForTests(kubectl);

async function run(...args: readonly string[]): Promise<string> {
  if (program === undefined || plane === undefined) throw new Error("skipped without them");
  const config = ["--kubeconfig", plane.kubeconfig];
  return (await promisify(execFile)(program.path, [...config, ...args], { maxBuffer: 2 ** 24 }))
    .stdout;
}

/** The value comes first, as in kubectl's own YAML. */
function secret(name: string, fields: string): string {
  return `${fields}\napiVersion: v1\nkind: Secret\nmetadata: {name: ${name}}\n`;
}

/** Base64 that does not compress. */
function noise(seed: string, bytes: number): string {
  return createHash("shake256", { outputLength: bytes }).update(seed).digest("base64");
}

/** What `kubectl describe` prints, without the revision, which is not derived from the content. */
async function described(name: string): Promise<string> {
  return (await run("describe", "secret", name)).replace(/engenho.dev\/revision: .*/, "");
}

/** Each returns the fields of a Secret with a value. Values of one length take the same room. */
const forms: Readonly<Record<string, (value: string) => string>> = {
  data: (value) => `data: {a: ${btoa(value)}}`,
  string: (value) => `stringData: {a: ${value}}`,
  escaped: (value) => `stringData: {a: "\\x21${value}"}`,
  block: (value) => `stringData:\n  a: |\n    ${value}\n    more`,
  comment: (value) => `# was ${value}\ndata: {}`,
  deflated: (value) => `stringData: {a: ${value}, b: ${"x".repeat(2_000)}}`,
  large: (value) => `data: {a: ${noise(value, 300_000)}}`,
};

describe.skipIf(plane === undefined || program === undefined)("a Secret in a cluster", () => {
  if (plane === undefined) return;

  test.for(Object.entries(forms))(
    "is described alike whatever its %s value is, and comes back as it was applied",
    async ([name, fieldsWith]) => {
      const [writer, reader] = [await open(plane), await open(plane)];
      const descriptions: string[] = [];
      for (const value of ["hunter2", "sesame!"]) {
        const text = secret(name, fieldsWith(value));
        const { ref } = await writer.apply("yaml", Buffer.from(text));
        expect((await textOf(reader, ref)) === text).toBe(true);
        descriptions.push(await described(name));
      }
      expect(descriptions[0]).toContain(envelopeKey);
      expect(descriptions[0]).toBe(descriptions[1]);
    },
  );

  test("keeps an annotation without a mask until its next change", async () => {
    const live = async (): Promise<KubeObject> =>
      JSON.parse(await run("get", "secret", "earlier", "-o", "json"));
    const body = Buffer.from(secret("earlier", "stringData: {a: hunter2}"));
    const { ref, revision } = await (await open(plane, { store: "earlier" })).apply("yaml", body);
    const unmasked = Buffer.from(encodeEnvelope({ ref, format: "yaml", payload: body }));
    const annotation = `${envelopeKey}=${unmasked.toString("base64")}`;
    await run("annotate", "secret", "earlier", "--overwrite", annotation);
    const before = await live();

    const store = await open(plane, { store: "earlier" });
    expect(await textOf(store, ref)).toBe(body.toString());
    expect(await store.apply("yaml", body)).toMatchObject({ operation: "unchanged", revision });
    await store.restore(await store.snapshot());
    expect(await live()).toEqual(before);

    await store.apply("yaml", Buffer.from(secret("earlier", "stringData: {a: sesame}")));
    expect(await described("earlier")).toMatch(/engenho.dev\/applied:\s+\*+\.\.\.\n/);
  });
});
