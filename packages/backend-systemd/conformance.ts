/** The systemd backend under judgement, on a real systemd in namespaces. */

// First: the SDK keeps the functions of node:fs that it finds when it is loaded.
import { follow, losePower } from "./test/volatile-disk.ts";
import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { stat, truncate as truncateFile } from "node:fs/promises";
import { join } from "node:path";
import {
  defineSubject,
  type ManifestRequest,
  type StoreContext,
  type Subject,
} from "@engenho/conformance";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { startSystemd } from "@engenho/testbed";
import {
  createSupervisedBackend,
  createSystemdBackend,
  type UnitStoreOptions,
} from "./src/index.ts";

/** The tree of a systemd that runs already, for processes that this one starts. */
const variable = "ENGENHO_SYSTEMD_ROOT";

// Before any requirement runs: the machine is no leak of one, and ends with this process.
const root = (process.env[variable] ??= (await startSystemd()).root);

/** In the machine's memory: no disk has to be waited for. A real one loses power in test/power-loss.test.ts. */
const stores = join(root, "run/stores");
mkdirSync(stores, { recursive: true });

/** What makes a unit of each kind that systemd loads, and that does nothing by itself. */
const contents: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  Service: { Service: { Type: "oneshot", ExecStart: "/bin/true" } },
  Timer: { Timer: { OnActiveSec: "1d" } },
  Socket: { Socket: { ListenStream: "@engenho" } },
  Path: { Path: { PathExists: "/none" } },
  // The only one that is started: a change of what runs takes a reload.
  Target: { Install: { WantedBy: "multi-user.target" } },
};

/** What must be stored before a pod of the suite runs, and never is: thousands of containers are not what is judged. */
const waiting = {
  containers: [{ name: "a", image: "a" }],
  volumes: [{ name: "a", configMap: { name: "never" } }],
};

/** Processes that are killed load this module, whose default export this is. */
const subject: Subject = {
  ...subjectOf("systemd", createSystemdBackend, ({ kind, name, namespace, value, extra }) => {
    const [type = "", ...group] = kind.split(".");
    const spec = { Unit: { "X-Value": value, "X-Extra": extra }, ...contents[type] };
    const metadata = { name, namespace };
    return { apiVersion: `${group.join(".")}/v1`, kind: type, metadata, spec };
  }),
  module: import.meta.url,
};

export default subject;

/** Pods that systemd supervises, with their ConfigMaps and Secrets. */
export const supervisedSubject: Subject = subjectOf(
  "systemd, supervised pods",
  createSupervisedBackend,
  ({ kind, name, namespace, value, extra }) => {
    const content = { "x-value": value, "x-extra": extra };
    const metadata = { name, namespace };
    const manifest = { apiVersion: "v1", kind, metadata };
    if (kind !== "Pod")
      return { ...manifest, [kind === "Secret" ? "stringData" : "data"]: content };
    return { ...manifest, metadata: { ...metadata, annotations: content }, spec: waiting };
  },
);

type Create = (
  options: Required<Pick<UnitStoreOptions, "root" | "directory" | "unitPrefix">>,
) => Promise<StoreBackend>;

function subjectOf(
  name: string,
  create: Create,
  write: (request: ManifestRequest) => Readonly<Record<string, unknown>>,
): Subject {
  const open = (context: StoreContext): Promise<StoreBackend> => openWith(create, context);
  return defineSubject({
    name,
    open,
    reopen: open,
    async crash(context, survivor) {
      copyStore(directoryOf(context), directoryOf(survivor));
      return await open(survivor);
    },
    async cutPower(context, survivor) {
      copyStore(directoryOf(context), directoryOf(survivor));
      losePower(directoryOf(context), directoryOf(survivor));
      return await open(survivor);
    },
    steps: true,
    damage: { truncate },
    manifest: {
      write: (request) => JSON.stringify(write(request)),
      read: (_, body) => /x-value"?: *"?(\w+)/i.exec(new TextDecoder().decode(body))?.[1],
    },
  });
}

function copyStore(from: string, to: string): void {
  if (existsSync(from)) cpSync(from, to, { recursive: true });
}

async function truncate(
  context: StoreContext,
  { kind, namespace, name }: ResourceRef,
): Promise<void> {
  const file = namespace === undefined ? name : `${namespace}:${name}`;
  const path = join(directoryOf(context), kind, file);
  await truncateFile(path, Math.floor((await stat(path)).size / 2));
}

/** The directories that the suite gave to stores of this process, by what stands before the names of their units. */
const places = new Map<string, string>();

/** Stores share the systemd, and tell their units apart by their names. */
async function openWith(create: Create, context: StoreContext): Promise<StoreBackend> {
  forgetStores();
  const unitPrefix = prefixOf(context);
  follow(directoryOf(context), context.step);
  places.set(unitPrefix, context.directory);
  return await create({ root, directory: directoryOf(context), unitPrefix });
}

/** Removes what is left of stores that are over: systemd looks through all files when it loads one. */
function forgetStores(): void {
  const over = new Set([...places].filter(([, place]) => !existsSync(place)).map(([id]) => id));
  if (over.size === 0) return;
  for (const parent of [stores, join(root, "etc/systemd/system")])
    for (const name of readdirSync(parent))
      if (over.has(name.slice(0, 10))) rmSync(join(parent, name), { recursive: true });
  for (const id of over) places.delete(id);
}

function prefixOf({ directory }: StoreContext): string {
  return `t${createHash("sha256").update(directory).digest("hex").slice(0, 8)}-`;
}

function directoryOf(context: StoreContext): string {
  return join(stores, prefixOf(context));
}
