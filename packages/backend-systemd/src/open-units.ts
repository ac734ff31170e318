/** Opens a store on a systemd: what is the same whatever its resources are. */

import { mkdir } from "node:fs/promises";
import { isAbsolute, join } from "node:path";
import { BackendError, createBackend, type KindDomain, type StoreBackend } from "@engenho/sdk";
import { fileError } from "@engenho/sdk/files";
import { Bus } from "./bus.ts";
import { dataDirectory } from "./data-files.ts";
import { liveUnits, type LookAtUnit } from "./live-unit.ts";
import { Manager } from "./manager.ts";
import { Records } from "./records.ts";
import { systemHost, userHost } from "./systemd-host.ts";
import { openTrials } from "./trials.ts";
import type { Renderer } from "./unit.ts";
import { UnitDriver } from "./unit-driver.ts";
import { UnitFiles } from "./unit-files.ts";
import { UnitRunner } from "./unit-runner.ts";

/** What every store on systemd takes. */
export interface UnitStoreOptions {
  /** The tree of the machine whose systemd it is: `/proc/4711/root` for a container with that PID 1. Default `/`. */
  readonly root?: string;
  /** Where the records are; made if missing. Default: below `/var/lib/engenho`, with `userUnits` below `~/.local/state/engenho`. */
  readonly directory?: string;
  /** Stands before the name of every unit: `lab-` makes `lab-web.service` of `web`. At most 16 characters. Default: nothing. */
  readonly unitPrefix?: string;
  /**
   * Whether units are started, restarted and stopped as the store changes. With false only their files and links are
   * written, and `systemctl daemon-reload` and the rest are yours. Default true.
   */
  readonly autoReload?: boolean;
  /** Whether unit files that are not the store's are written over. Default false: they are a `conflict`. */
  readonly adopt?: boolean;
  /** How long a delete waits for its unit to stop, in milliseconds; then it is `pending`. Default 10,000. */
  readonly stopTimeoutMs?: number;
}

/** What kind of store to open. */
export interface UnitStoreKind {
  readonly name: string;
  /** Of the records, by default. */
  readonly folder: string;
  readonly kinds: readonly KindDomain[];
  readonly makeRenderer: (look: LookAtUnit) => Promise<Renderer>;
}

/** @throws BackendError with verb `open`. TypeError for options that can't be. */
export async function openUnits(
  options: UnitStoreOptions & { readonly userUnits?: boolean },
  { name, folder, kinds, makeRenderer }: UnitStoreKind,
): Promise<StoreBackend> {
  checkOptions(options);
  const { unitPrefix: prefix = "", adopt = false, autoReload = true } = options;
  const { userUnits = false, stopTimeoutMs = 10_000, root = "/" } = options;
  const host = userUnits ? userHost(root) : systemHost(root);
  const { directory = join(host.stateDirectory, folder) } = options;
  const bus = new Bus(host.socket);
  const manager = new Manager(bus);
  let driver: UnitDriver;
  try {
    const places = (await manager.unitPath()).map((place) => join(root, place));
    // A user who never had units of their own lacks these.
    for (const place of [host.unitDirectory, host.scratchDirectory])
      await mkdir(place, { recursive: true });
    const renderer = await makeRenderer(liveUnits(manager, host.journal));
    const kindNames = kinds.map(({ kind }) => kind);
    const records = await Records.open(directory, kindNames);
    const files = new UnitFiles(host.unitDirectory, places, records.id);
    const data = userUnits ? undefined : join(root, dataDirectory);
    const runner = new UnitRunner({ files, data, manager, prefix, renderer, adopt, autoReload });
    const trials = openTrials(host.scratchDirectory, `${prefix}engenho-${records.id}-`, manager);
    driver = new UnitDriver({ bus, records, renderer, runner, trials, stopTimeoutMs });
  } catch (error) {
    bus.close();
    throw BackendError.from(fileError(error, "open the store"), { backend: name, verb: "open" });
  }
  return await createBackend(driver, {
    name,
    capabilities: {
      durability: "power-loss",
      sharing: "exclusive",
      formats: ["yaml", "json", "native"],
      maxBodyBytes: 1_000_000,
      kinds,
    },
  });
}

function checkOptions(options: UnitStoreOptions): void {
  const { root = "/", directory = "/", unitPrefix = "", stopTimeoutMs = 1 } = options;
  for (const [name, path] of Object.entries({ root, directory }))
    if (typeof path !== "string" || !isAbsolute(path))
      throw new TypeError(`${name} must be an absolute path`);
  if (typeof unitPrefix !== "string" || !/^(\w[\w.-]{0,15})?$/.test(unitPrefix))
    throw new TypeError('unitPrefix must be up to 16 letters, digits, "_", "." and "-"');
  if (typeof stopTimeoutMs !== "number" || !(stopTimeoutMs > 0 && stopTimeoutMs < 2 ** 31))
    throw new TypeError("stopTimeoutMs must be a positive number below 2 ** 31");
}
