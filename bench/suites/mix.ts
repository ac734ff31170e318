/** What a cluster file's checks cost on each call. In memory, nothing hides that cost. */

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { Face, faces, mix } from "@engenho/faces";
import type { StoreBackend } from "@engenho/sdk";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { freshManifests } from "../src/fixtures.ts";
import { endpoints, freshPrefix, hasEtcd } from "./raft/cluster.ts";

type Verb = "apply" | "get";

async function fromClusterFile(secrets: string, otherwise: string): Promise<StoreBackend> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-bench-"));
  try {
    const file = join(directory, "mix.yaml");
    const store = { routes: [{ kinds: ["Secret"], store: secrets }], otherwise };
    await writeFile(
      file,
      JSON.stringify({ faces: [{ name: "shop", protocol: "kubernetes", store }] }),
    );
    return await openStore(file);
  } finally {
    await rm(directory, { recursive: true });
  }
}

async function fromProgram(secrets: string, rest: string): Promise<StoreBackend> {
  const otherwise = await openStore(rest);
  const backend = secrets === rest ? otherwise : await openStore(secrets);
  const routes = [{ kinds: ["Secret"], backend }];
  const store = await mix({ routes, otherwise, defaultNamespace: "default" });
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
          // A program's first write also writes the records.
          for (const { bytes } of freshManifests(1)) await store.apply("yaml", bytes);
          if (verb === "get") await applyAll();
        },
        run: verb === "get" ? getAll : applyAll,
        close: () => store?.close(),
      };
    },
  };
}

function casesOn(
  suffix: string,
  operations: BenchCase["operations"],
  newStore: () => Promise<string>,
): readonly BenchCase[] {
  const opening = (open: typeof fromProgram) => async () =>
    open(await newStore(), await newStore());
  return (["apply", "get"] as const).map((verb) => ({
    name: `${verb} through a mix${suffix}`,
    measures: "rate",
    unit: "calls/s",
    operations,
    rounds: { full: 21, small: 7, tiny: 1 },
    subject: calling(verb, "a cluster file", opening(fromClusterFile)),
    floor: calling(verb, "mix() in a program", opening(fromProgram)),
    bar: { atLeast: 0.95 },
  }));
}

async function newEtcdStore(): Promise<string> {
  const [endpoint = ""] = await endpoints();
  return `etcd://${new URL(endpoint).host}/${freshPrefix()}`;
}

export const cases: readonly BenchCase[] = [
  ...casesOn("", { full: 5_000, small: 2_000, tiny: 20 }, async () => "memory:"),
  ...(hasEtcd ? casesOn(" on etcd", { full: 200, small: 100, tiny: 5 }, newEtcdStore) : []),
];
