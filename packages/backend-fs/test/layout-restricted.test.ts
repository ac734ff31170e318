/** Paths on disks that ignore case or have the names of Windows. No filesystem is involved. */

import { referenceKey, type ResourceRef } from "@engenho/sdk";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { typeInMountTable } from "../src/evidence/filesystem-of.ts";
import { RestrictedLayout } from "../src/restricted-layout.ts";

const onMac = (): RestrictedLayout =>
  new RestrictedLayout({ foldsCase: true, windowsNames: false });
const onWindows = (): RestrictedLayout =>
  new RestrictedLayout({ foldsCase: true, windowsNames: true });

const parts = [
  "a",
  "A",
  "%41",
  "aux",
  "AUX",
  "Com1",
  "nul",
  ".",
  ":",
  " ",
  "é",
  "É",
  "\\",
  "/",
  "*",
];
const text = fc
  .array(fc.constantFrom(...parts, "B".repeat(90)), { minLength: 1, maxLength: 3 })
  .map((chosen) => chosen.join(""));
const reference: fc.Arbitrary<ResourceRef> = fc.record(
  { kind: text, name: text, namespace: text },
  { requiredKeys: ["kind", "name"] },
);

function variants(ref: ResourceRef): readonly ResourceRef[] {
  return Object.entries(ref).flatMap(([field, value]) =>
    [value, value.toLowerCase(), value.toUpperCase()].map((each) => ({ ...ref, [field]: each })),
  );
}

test.each([onMac, onWindows])(
  "references that differ only in case get different files",
  async (make) => {
    await fc.assert(
      fc.property(reference, (ref) => {
        const layout = make();
        const refs = variants(ref);
        const paths = refs.map((each) => layout.pathOf(each));
        expect(new Set(paths.map((path) => path.toLowerCase())).size).toBe(
          new Set(refs.map(referenceKey)).size,
        );
        expect(paths.map((path) => layout.spell(path.toUpperCase()))).toEqual(paths);
      }),
    );
  },
);

test("every segment is a name that Windows allows", async () => {
  await fc.assert(
    fc.property(reference, (ref) => {
      for (const segment of onWindows().pathOf(ref).split("/")) {
        expect(segment).toMatch(/^[\w%@.-]{1,255}$/);
        expect(segment).not.toMatch(/\.$|^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i);
      }
    }),
  );
});

test.each([
  { name: "web", mac: "web", windows: "web" },
  { name: "Web", mac: "%57eb", windows: "%57eb" },
  { name: "system:node", mac: "system:node", windows: "system%3Anode" },
  { name: "con.example", mac: "con.example", windows: "%63on.example" },
  { name: "console", mac: "console", windows: "console" },
])("$name is $mac on a Mac, and $windows on Windows", ({ name, mac, windows }) => {
  const ref = { kind: "ConfigMap", namespace: "shop", name };
  expect(onMac().pathOf(ref)).toBe(`ConfigMap/shop/${mac}.envelope`);
  expect(onWindows().pathOf(ref)).toBe(`ConfigMap/shop/${windows}.envelope`);
});

test("the filesystem of a Mac is read from the output of df and mount", () => {
  const df = `Filesystem 512-blocks Used Available Capacity Mounted on
/dev/disk4s1 1000 400 600 40% /Volumes/My Disk (2)\n`;
  const mount = `/dev/disk3s1 on / (apfs, sealed, local, read-only)
/dev/disk4s1 on /Volumes/My Disk (2) (hfs, local, journaled)\n`;
  expect(typeInMountTable(df, mount)).toBe("hfs");
  expect(typeInMountTable("", mount)).toBeUndefined();
});
