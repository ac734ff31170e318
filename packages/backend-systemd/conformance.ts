/** The conformance subjects of the systemd backends. They run on a real systemd in namespaces. */

// Import this first: it patches node:fs, and the SDK captures those functions when it loads.
import { checkPatched, follow, losePower } from "./test/volatile-disk.ts";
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

/** Passes the root directory of the running systemd to child processes. */
const variable = "ENGENHO_SYSTEMD_ROOT";

// Child processes simulate no power loss, so they may load the SDK first.
if (process.env[variable] === undefined) await checkPatched();

// Boot before any requirement runs, so that the machine is not reported as its leak. It stops with
// this process.
const root = (process.env[variable] ??= (await startSystemd()).root);

/**
 * Records are kept in the machine's tmpfs, for speed. test/power-loss.test.ts covers real disks.
 */
const stores = join(root, "run/stores");
mkdirSync(stores, { recursive: true });

/** For each kind, the settings of a unit that systemd loads and that has no effect. */
const contents: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  Service: { Service: { Type: "oneshot", ExecStart: "/bin/true" } },
  Timer: { Timer: { OnActiveSec: "1d" } },
  Socket: { Socket: { ListenStream: "@engenho" } },
  Path: { Path: { PathExists: "/none" } },
  Mount: { Mount: { What: "tmpfs", Type: "tmpfs" } },
  Automount: { Automount: {} },
  Slice: { Slice: {} },
  // Only this kind is started, because changing a running unit needs a slow reload.
  Target: { Install: { WantedBy: "multi-user.target" } },
};

/**
 * The suite's Pods wait for an object that is never stored, so that the suite does not start
 * thousands of containers.
 */
const waiting = {
  containers: [{ name: "a", image: "a" }],
  volumes: [{ name: "a", configMap: { name: "never" } }],
};

/** The subject for units. It is the default export, which the suite's child processes load. */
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

/** The suite's directory for each store of this process, by unit prefix. */
const places = new Map<string, string>();

/** All stores share one systemd, so each gets its own unit prefix. */
async function openWith(create: Create, context: StoreContext): Promise<StoreBackend> {
  forgetStores();
  const unitPrefix = prefixOf(context);
  follow(directoryOf(context), context.step);
  places.set(unitPrefix, context.directory);
  return await create({ root, directory: directoryOf(context), unitPrefix });
}

/**
 * Removes the files of finished stores, because systemd scans all unit files whenever it loads one.
 */
function forgetStores(): void {
  const over = new Set([...places].filter(([, place]) => !existsSync(place)).map(([id]) => id));
  if (over.size === 0) return;
  // A child process of the suite may be removing the same files.
  for (const parent of [stores, join(root, "etc/systemd/system")])
    for (const name of readdirSync(parent))
      if (over.has(name.slice(0, 10))) rmSync(join(parent, name), { recursive: true, force: true });
  for (const id of over) places.delete(id);
}

function prefixOf({ directory }: StoreContext): string {
  return `t${createHash("sha256").update(directory).digest("hex").slice(0, 8)}-`;
}

function directoryOf(context: StoreContext): string {
  return join(stores, prefixOf(context));
}
