/** Records the stores that live in files: directories, the templates' stores, and mixes. */

import * as fs from "node:fs";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { createInMemoryBackend, type SnapshotFacts, type StoreBackend } from "@engenho/sdk";
import { encodeSnapshotFile, snapshotWithFacts } from "@engenho/sdk/internal";
import { createObjectStoreBackend } from "@engenho/sdk/object-store";
import { openObjects } from "../../../tests/object-files/driver.ts";
import { backendsOf } from "../store-plugins.ts";
import { fill, manifestOf, snapshotOf } from "./content.ts";

/** Times are in microseconds, because revisions are made of them. Bytes are in base64. */
type RecordedFile =
  | { readonly link: string }
  | { readonly mode: number; readonly modified: number; readonly bytes: string };

interface RecordedStore {
  /** `ROOT` stands for the directory with the files. */
  readonly address: string;
  /** The plugin that has the scheme `my-backend`, as `backendsOf` names it. */
  readonly program: string;
  readonly files: Readonly<Record<string, RecordedFile>>;
  readonly snapshot: string;
  readonly facts: SnapshotFacts;
  /** What `engenho snapshot` writes, in base64. */
  readonly backup: string;
}

/** Opens an address in which `ROOT` stands for the store's own directory. */
type Open = (address: string) => Promise<StoreBackend>;

interface Recipe extends Pick<RecordedStore, "address" | "program"> {
  readonly write: (open: Open, root: string) => Promise<void>;
}

const recipes: Readonly<Record<string, Recipe>> = {
  directory: filled("ROOT/store"),
  "directory with a journal": filled("dir:ROOT/store?journal=true"),
  "directory with the facts of its source": {
    address: "ROOT/store",
    program: "log",
    write: restoreWithFacts,
  },
  "store of the log template": filled("my-backend:ROOT/store.db"),
  "log that has passed a stray commit": {
    address: "my-backend:ROOT/objects",
    program: "object-files",
    write: passStrayCommit,
  },
  mix: mixAfterMove(""),
  "shared mix": mixAfterMove("my-backend:"),
};

/** Returns the stores by their names. */
export async function recordFileStores(scratch: string): Promise<Record<string, RecordedStore>> {
  const stores: Record<string, RecordedStore> = {};
  for (const [name, { address, program, write }] of Object.entries(recipes)) {
    const root = fs.mkdtempSync(join(scratch, "store-"));
    const backends = backendsOf(program);
    const open: Open = (text) => openStore(text.replace("ROOT", root), { backends });
    await write(open, root);
    const files = filesOf(root);
    await using store = await open(address);
    const { bytes, facts } = await snapshotWithFacts(store);
    const backup = Buffer.concat(encodeSnapshotFile(bytes, facts)).toString("base64");
    stores[name] = { address, program, files, snapshot: await snapshotOf(store), facts, backup };
  }
  return stores;
}

function filled(address: string): Recipe {
  async function write(open: Open): Promise<void> {
    await using store = await open(address);
    await fill(store);
  }
  return { address, program: "log", write };
}

async function restoreWithFacts(open: Open): Promise<void> {
  await using source = await createInMemoryBackend();
  await fill(source);
  await source.apply("json", manifestOf("PersistentVolumeClaim", "data"));
  const claim = { kind: "PersistentVolumeClaim", name: "data", namespace: "shop" };
  const facts = {
    scope: [
      { kinds: ["Role"], namespaces: [] },
      { kinds: ["Event"], exceptNamespaces: ["bank"] },
      { namespaces: ["shop"] },
    ],
    finished: [{ kind: "Pod", name: "a", namespace: "shop" }],
    volumes: [{ claim, volume: "disk", isProvisioned: true }],
  };
  await using store = await open("ROOT/store");
  await store.restore(await source.snapshot(), { facts });
}

/** Its ConfigMaps have moved from `rest` to `side`. `old.yaml` has the routes before that. */
function mixAfterMove(scheme: string): Recipe {
  async function write(open: Open, root: string): Promise<void> {
    function openWith(file: string, kinds: readonly string[]): Promise<StoreBackend> {
      const routes = [
        { kinds: ["Event"], store: "./events" },
        { kinds, store: `${scheme}./side` },
      ];
      const store = { routes, otherwise: `${scheme}./rest`, misplaced: "move" };
      const faces = [{ name: "shop", protocol: "kubernetes", store }];
      fs.writeFileSync(join(root, file), JSON.stringify({ faces }));
      return open(`ROOT/${file}`);
    }
    {
      await using old = await openWith("old.yaml", ["Secret"]);
      await fill(old);
    }
    await (await openWith("cluster.yaml", ["Secret", "ConfigMap"])).close();
  }
  return { address: "ROOT/cluster.yaml", program: "log", write };
}

/** The last commit is replaced under a running writer, whose next commit does not follow. */
async function passStrayCommit(_: Open, root: string): Promise<void> {
  const directory = join(root, "objects");
  // A handle that polls might notice the replacement before it writes.
  const open = (): Promise<StoreBackend> =>
    createObjectStoreBackend(openObjects(directory), { name: "objects", pollMs: Infinity });
  const commits = (): readonly string[] => fs.globSync("*.commit", { cwd: directory }).toSorted();
  await using stale = await open();
  await fill(stale);
  await stale.apply("json", manifestOf("ConfigMap", "lost"));
  const { length } = commits();
  fs.rmSync(join(directory, commits().at(-1) ?? ""));

  await using other = await open();
  await other.apply("json", manifestOf("ConfigMap", "before"));
  await Promise.allSettled([stale.apply("json", manifestOf("ConfigMap", "stray"))]);
  await other.apply("json", manifestOf("ConfigMap", "after"));
  if (commits().length !== length + 2 || other.diagnostics()["warnings"] === undefined)
    throw new Error("the log has not passed a stray commit");
}

function filesOf(root: string): Record<string, RecordedFile> {
  const files: Record<string, RecordedFile> = {};
  for (const name of fs.readdirSync(root, { recursive: true, encoding: "utf8" }).toSorted()) {
    const path = join(root, name);
    const stats = fs.lstatSync(path, { bigint: true });
    if (stats.isSymbolicLink()) files[name] = { link: fs.readlinkSync(path) };
    else if (stats.isFile()) {
      files[name] = {
        mode: Number(stats.mode & 0o777n),
        modified: Number(stats.mtimeNs / 1_000n),
        bytes: fs.readFileSync(path, "base64"),
      };
    }
  }
  return files;
}
