import { pluginSubject, requirements, runSuite } from "@engenho/conformance";
import { type BackendPlugin, createInMemoryBackend, type StoreLocation } from "@engenho/sdk";
import { expect, test } from "vitest";
import { openLocation, type OpenMode } from "../src/stores/open-options.ts";

const modes: Record<OpenMode, true> = { create: true, existing: true, read: true, preview: true };

function recording(calls: object[]): StoreLocation {
  return {
    key: "recording",
    private: true,
    open(options) {
      calls.push({ ...options, onProgress: typeof options.onProgress });
      return createInMemoryBackend({ defaultNamespace: options.defaultNamespace });
    },
  };
}

test("the suite opens a plugin's store in each way that a command does", async () => {
  const byCommands: object[] = [];
  for (const mode of Object.keys(modes) as OpenMode[])
    await (await openLocation(recording(byCommands), mode, () => {})).close();

  const bySuite: object[] = [];
  const plugin: BackendPlugin = {
    version: 1,
    parse: () => recording(bySuite),
    testing: { scratch: (address, name) => address + name, destroy: async () => {} },
  };
  await runSuite([await pluginSubject(plugin, "recording:")], requirements, { ids: ["CORE-029"] });
  expect(bySuite).toEqual(expect.arrayContaining(byCommands));
});
