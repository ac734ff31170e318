/** Opens a store on systemd. This part is the same for units and for Pods. */

import { mkdir } from "node:fs/promises";
import { isAbsolute, join } from "node:path";
import { BackendError, createBackend, type KindDomain, type StoreBackend } from "@engenho/sdk";
import { fileError } from "@engenho/sdk/internal";
import { isSwitchedOn } from "@engenho/sdk/internal";
import { Bus } from "./bus.ts";
import { unitInspector } from "./live-unit.ts";
import { Manager } from "./manager.ts";
import { refusingWrites } from "./read-only-driver.ts";
import { RecordDriver } from "./record-driver.ts";
import { Records } from "./records.ts";
import type { Supervisor, SupervisorParts } from "./supervisor.ts";
import { systemHost, userHost, withUnitPath } from "./systemd-host.ts";
import { UnitFiles } from "./unit-files.ts";
import { createUnitValidator } from "./unit-validator.ts";

/** The options of both systemd backends. */
export interface UnitStoreOptions {
  /**
   * The root directory of the machine whose systemd is used: `/proc/4711/root` for a container with
   * that init process. Default `/`.
   */
  readonly root?: string;
  /**
   * The directory of the store's records, created if missing. Default: a directory in
   * `/var/lib/engenho`, or with `userUnits` in `~/.local/state/engenho`.
   */
  readonly directory?: string;
  /**
   * A prefix of up to 16 characters for all unit names: with `lab-`, the Service `web` becomes
   * `lab-web.service`. Default: none.
   */
  readonly unitPrefix?: string;
  /**
   * Whether units are started, restarted and stopped when the store changes. If false, only their
   * files and links are written, and you run `systemctl daemon-reload` and start them yourself.
   * Default true.
   */
  readonly autoReload?: boolean;
  /**
   * Whether unit files that do not belong to the store are overwritten. Default false: the write is
   * a `conflict`.
   */
  readonly adopt?: boolean;
  /**
   * How long a delete waits for its unit to stop, in milliseconds. After that its outcome is
   * `pending`. A close waits as long for systemd to reload. Default 10,000.
   */
  readonly stopTimeoutMs?: number;
  /**
   * If true, opening the store creates and changes nothing, and writes fail with `unsupported`. A
   * store that does not exist is empty. Several read-only handles can be open at once. Default
   * false.
   */
  readonly readOnly?: boolean;
}

/** What differs between the two backends. */
export interface UnitStoreKind {
  readonly name: string;
  /** The default name of the records' directory. */
  readonly folder: string;
  readonly kinds: readonly KindDomain[];
  readonly createSupervisor: (parts: SupervisorParts) => Promise<Supervisor>;
}

type OpenOptions = UnitStoreOptions & { readonly userUnits?: boolean };

/** @throws BackendError With the verb `open`. TypeError for an invalid option. */
export async function openUnits(
  options: OpenOptions,
  storeKind: UnitStoreKind,
): Promise<StoreBackend> {
  checkOptions(options);
  const driver = await openDriver(options, storeKind);
  return await createBackend(options.readOnly === true ? refusingWrites(driver) : driver, {
    name: storeKind.name,
    capabilities: {
      durability: "power-loss",
      sharing: "exclusive",
      formats: ["yaml", "json", "native"],
      maxBodyBytes: 1_000_000,
      kinds: storeKind.kinds,
    },
  });
}

async function openDriver(
  options: OpenOptions,
  { name, folder, kinds, createSupervisor }: UnitStoreKind,
): Promise<RecordDriver> {
  const {
    root = "/",
    userUnits = false,
    unitPrefix: prefix = "",
    autoReload = true,
    readOnly = false,
    stopTimeoutMs = 10_000,
  } = options;
  const adopt = isSwitchedOn(options.adopt);
  const defaultHost = userUnits ? userHost(root) : systemHost(root);
  const directory = options.directory ?? join(defaultHost.stateDirectory, folder);
  const bus = new Bus(defaultHost.socket);
  const manager = new Manager(bus);
  let records: Records | undefined;
  try {
    const searchPath = (await manager.unitPath()).map((path) => join(root, path));
    const host = withUnitPath(defaultHost, searchPath);
    if (!readOnly) {
      // These do not exist for a user who has never had units.
      await mkdir(host.unitDirectory, { recursive: true });
      await mkdir(host.scratchDirectory, { recursive: true });
    }
    const kindNames = kinds.map(({ kind }) => kind);
    records = readOnly
      ? await Records.openToRead(directory)
      : await Records.open(directory, kindNames);
    const files = new UnitFiles(host.unitDirectory, searchPath, records.id);
    const temporaryPrefix = `${prefix}engenho-${records.id}-`;
    // A validator writes temporary files, and removes those that a killed process left.
    const validator = readOnly
      ? { validate: async () => undefined, close: () => undefined }
      : createUnitValidator(host.scratchDirectory, temporaryPrefix, manager);
    const inspect = unitInspector(manager, host.journalArguments);
    const supervisor = await createSupervisor({
      root,
      directory,
      host,
      manager,
      files,
      validator,
      inspect,
      prefix,
      adopt,
      autoReload,
      readOnly,
      stopTimeoutMs,
    });
    return new RecordDriver({ bus, files, records, supervisor, validator, stopTimeoutMs });
  } catch (error) {
    bus.close();
    records?.close();
    throw BackendError.from(fileError(error, "open the store"), { backend: name, verb: "open" });
  }
}

function checkOptions(options: UnitStoreOptions): void {
  const { root = "/", directory = "/", unitPrefix = "", stopTimeoutMs = 1 } = options;
  for (const [name, path] of Object.entries({ root, directory })) {
    if (typeof path !== "string" || !isAbsolute(path))
      throw new TypeError(`${name} must be an absolute path`);
  }
  if (typeof unitPrefix !== "string" || !/^(\w[\w.-]{0,15})?$/.test(unitPrefix))
    throw new TypeError('unitPrefix must be up to 16 letters, digits, "_", "." and "-"');
  if (typeof stopTimeoutMs !== "number" || !(stopTimeoutMs > 0 && stopTimeoutMs < 2 ** 31))
    throw new TypeError("stopTimeoutMs must be a positive number below 2 ** 31");
}
