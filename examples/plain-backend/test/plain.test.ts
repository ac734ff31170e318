/** The example is only meaningful if it uses none of the SDK's implementation. */

import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const folder = new URL("../", import.meta.url);
const sources = readdirSync(folder)
  .filter((name) => name.endsWith(".ts") && name !== "conformance.ts")
  .map((name) => ({ name, text: readFileSync(new URL(name, folder), "utf8") }));

test.each(sources)("$name imports only types and BackendError from the SDK", ({ text }) => {
  const imports = text.matchAll(/^import (type )?([^;]*?) from "(@engenho\/[^"]+)";$/gm);
  for (const [, isType, names = "", from] of imports) {
    expect(from).toBe("@engenho/sdk");
    if (isType !== undefined) continue;
    const values = names.split(/[{},]/).map((name) => name.trim());
    expect(values.filter((name) => name !== "" && !name.startsWith("type "))).toEqual([
      "BackendError",
    ]);
  }
  // Make sure that the pattern above did not miss an import.
  const mentions = text.matchAll(/^.*(["'`])@engenho\/.*$/gm);
  for (const [line] of mentions) expect(line).toMatch(/ from "@engenho\/sdk";$/);
});
