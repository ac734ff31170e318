/** We read catalogs that Rust sealed, and still write the bytes that Rust was verified to read. */

import { readFileSync } from "node:fs";
import { CatalogSnapshot } from "@engenho/sdk/sealed";
import { describe, expect, test } from "vitest";
import type { CatalogVectors } from "../../../../tools/rust-vectors/catalog-vectors.ts";
import { loadBytes } from "../../../../tools/rust-vectors/stored-bytes.ts";
import { kindOf } from "./support.ts";

const vectors = JSON.parse(
  readFileSync(new URL("../vectors/rust-sealed.json", import.meta.url), "utf8"),
) as CatalogVectors;

describe.each(vectors.catalogs)("a catalog $id", ({ lastAppliedIndex, rust, ours }) => {
  test("reads the same from Rust's file and ours", () => {
    const read = CatalogSnapshot.decode(loadBytes(rust));
    expect(read.lastAppliedIndex).toBe(BigInt(lastAppliedIndex));
    expect(read).toEqual(CatalogSnapshot.decode(loadBytes(ours)));
  });

  test("is sealed as the bytes that Rust verified; if not, run npm run rust-vectors", () => {
    const { catalog, lastAppliedIndex: index } = CatalogSnapshot.decode(loadBytes(rust));
    expect(Buffer.compare(new CatalogSnapshot(catalog, index).encode(), loadBytes(ours))).toBe(0);
  });
});

test.each(vectors.unsound)("$id gives $ours here and $rust in Rust", async ({ bytes, ours }) => {
  expect(await kindOf(() => CatalogSnapshot.decode(loadBytes(bytes)))).toBe(ours);
});
