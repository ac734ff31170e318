/** The manual names every member of the two interfaces that users implement and call. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const read = (path: string) => readFileSync(join(import.meta.dirname, "../..", path), "utf8");

/** The formatter indents members by two spaces, and closes an interface at the start of a line. */
function membersOf(name: string, source: string): string[] {
  const [, body = ""] =
    new RegExp(`^export interface ${name}\\b[^{]*\\{(.*?)^\\}`, "ms").exec(source) ?? [];
  return [...body.matchAll(/^ {2}(?:readonly )?(\w+)\??[(:<]/gm)].map(([, member]) => member ?? "");
}

test.for([
  { name: "Driver", source: "backend/driver.ts", page: "drivers.md" },
  { name: "StoreBackend", source: "contract/store-backend.ts", page: "using-a-store.md" },
])("$page names every member of $name", ({ name, source, page }) => {
  const members = membersOf(name, read(`packages/sdk/src/${source}`));
  expect(members).toContain("close");
  const text = read(`docs/${page}`);
  const missing = members.filter((member) => !new RegExp(`\`(store\\.)?${member}\\b`).test(text));
  expect(missing).toEqual([]);
});
