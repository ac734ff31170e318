/** The exact text of a List, and users' text in tables and suggested commands. */

import { createInMemoryBackend, readJson, readYaml, writeJson, writeYaml } from "@engenho/sdk";
import { shellQuote } from "@engenho/sdk/internal";
import { expect, test } from "vitest";
import { awaitingOutcome } from "../src/kinds/unit-outcome.ts";
import { configMap, definition, engenho, fileWith, storeWith } from "./support.ts";

test.for([
  { format: "yaml", read: readYaml, write: writeYaml },
  { format: "json", read: readJson, write: writeJson },
])("a List in $format looks as if it were written whole", async ({ format, read, write }) => {
  // The last field of each item is a block that keeps its blank lines.
  const widget = (name: string): string =>
    `{ apiVersion: example.com/v1, kind: Widget, metadata: { name: ${name} }, text: " a\\n\\n\\n" }\n---\n`;
  const open = "type: object, x-kubernetes-preserve-unknown-fields: true";
  const store = await storeWith(
    definition("Widget").replace("type: object", open) + widget("a") + widget("b"),
  );
  const texts = { secrets: [], widgets: [" a\n\n\n", " a\n\n\n"] };
  for (const [kind, expected] of Object.entries(texts)) {
    const { stdout } = await engenho("get", kind, "-o", format, "-s", store);
    const value = read(Buffer.from(stdout));
    expect(stdout).toBe(Buffer.from(write(value)).toString().trimEnd());
    expect(JSON.parse(Buffer.from(writeJson(value)).toString())).toMatchObject({
      apiVersion: "v1",
      kind: "List",
      items: expected.map((text) => ({ text })),
    });
  }
});

test("the heading of a custom column cannot control the terminal", async () => {
  const column = String.raw`{ name: "Size\e[2J", type: string, jsonPath: .kind }`;
  const crd = definition("Widget").replace("served:", `additionalPrinterColumns: [${column}], $&`);
  const store = await storeWith(
    `${crd}{ apiVersion: example.com/v1, kind: Widget, metadata: { name: a } }`,
  );
  const { stdout } = await engenho("get", "widgets", "-s", store);
  expect(stdout).toContain(String.raw`SIZE\u001b[2J`);
});

test("a suggested command quotes a file's name", async () => {
  const file = await fileWith("my app.yaml", configMap("a"));
  expect((await engenho("serve", file)).stderr).toContain(`-f ${shellQuote(file)}`);
});

test("a suggested command quotes a unit's name", async () => {
  const Unit = String.raw`srv-my\x2ddata.mount`;
  await using memory = await createInMemoryBackend();
  const store = {
    diagnostics: () => memory.diagnostics(),
    live: async () => ({ ready: false, reason: "failed", object: { Unit, Enabled: true } }),
  } as never;
  const ref = { kind: "Mount", name: "data" };
  const applied = awaitingOutcome(store, ref, { result: "created", warnings: [] });
  expect((await applied.outcome?.(0))?.failure).toContain(`systemctl status ${shellQuote(Unit)}`);
});
