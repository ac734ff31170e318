/** What a cluster file's checks cost on each call. The parts are in memory, so nothing hides it. */

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { Face, faces, mix } from "@engenho/faces";
import { createInMemoryBackend, type StoreBackend } from "@engenho/sdk";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { freshManifests } from "../src/fixtures.ts";

type Verb = "apply" | "get";

async function fromClusterFile(): Promise<StoreBackend> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-bench-"));
  try {
    const file = join(directory, "mix.yaml");
    const store = { routes: [{ kinds: ["Secret"], store: "memory:" }], otherwise: "memory:" };
    await writeFile(
      file,
      JSON.stringify({ faces: [{ name: "shop", protocol: "kubernetes", store }] }),
    );
    return await openStore(file);
  } finally {
    await rm(directory, { recursive: true });
  }
}

async function fromProgram(): Promise<StoreBackend> {
  const defaultNamespace = "default";
  const part = await createInMemoryBackend({ defaultNamespace });
  const routes = [{ kinds: ["Secret"], backend: part }];
  const store = await mix({ routes, otherwise: part, defaultNamespace });
  return new Face(faces.kubernetes("shop"), store).start();
}

function calling(verb: Verb, name: string, open: () => Promise<StoreBackend>): Contestant {
  return {
    name,
    open: (operations) => {
      let store: StoreBackend | undefined;
      let manifests = freshManifests(0);
      const applyAll = async (): Promise<void> => {
        for (const { bytes } of manifests) await store?.apply("yaml", bytes);
      };
      const getAll = async (): Promise<void> => {
        for (const { ref } of manifests) await store?.get(ref, "yaml");
      };
      return {
        before: async () => {
          await store?.close();
          store = await open();
          manifests = freshManifests(operations);
          if (verb === "get") await applyAll();
        },
        run: verb === "get" ? getAll : applyAll,
        close: () => store?.close(),
      };
    },
  };
}

export const cases: readonly BenchCase[] = (["apply", "get"] as const).map((verb) => ({
  name: `${verb} through a mix`,
  measures: "rate",
  unit: "calls/s",
  operations: { full: 20_000, small: 5_000, tiny: 20 },
  subject: calling(verb, "a cluster file", fromClusterFile),
  floor: calling(verb, "mix() in a program", fromProgram),
  bar: { atLeast: 0.95 },
}));
