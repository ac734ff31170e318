/** A subject that keeps each store in one file. `SAVE` names the way in which it writes that. */

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { deserialize, serialize } from "node:v8";
import { defineSubject, type StoreContext } from "@engenho/conformance";
import { createBackend, referenceKey, type StoreBackend, type StoredEntry } from "@engenho/sdk";

type Save = (file: string, bytes: Uint8Array) => Promise<unknown>;

const writeNatively: Save = (file, bytes) =>
  Reflect.get(globalThis, "Bun")?.write(file, bytes) ??
  Reflect.get(globalThis, "Deno").writeFile(file, bytes);

const ways: Readonly<Record<string, Save>> = {
  "own call": writeNatively,
  "named import": async (file, bytes) => writeFileSync(file, bytes),
  async rename(file, bytes) {
    await writeNatively(`${file}.new`, bytes);
    renameSync(`${file}.new`, file);
  },
};

async function open({ directory }: StoreContext): Promise<StoreBackend> {
  const file = `${directory}/entries`;
  const entries: Map<string, StoredEntry> = existsSync(file)
    ? deserialize(readFileSync(file))
    : new Map();
  const save = async (): Promise<void> => {
    await ways[process.env["SAVE"] ?? ""]?.(file, serialize(entries));
  };
  return await createBackend(
    {
      load: async () => ({ entries: [...entries.values()] }),
      async put({ ref, envelope, revision }) {
        entries.set(referenceKey(ref), { ref, envelope, revision });
        await save();
      },
      async remove(ref) {
        entries.delete(referenceKey(ref));
        await save();
      },
      close: async () => {},
    },
    { name: "one-file", capabilities: { durability: "process" } },
  );
}

export default defineSubject({ name: "one-file", open, reopen: open, module: import.meta.url });
