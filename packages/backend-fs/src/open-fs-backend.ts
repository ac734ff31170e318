/** The implementation of `createFsBackend`, with a replaceable disk for tests. */

import {
  BackendError,
  type BackendErrorDetails,
  createBackend,
  type StoreBackend,
  StoreFailedError,
} from "@engenho/sdk";
import { errnoOf } from "./errno.ts";
import { fsError } from "./fs-error.ts";
import type { FsBackendOptions } from "./options.ts";
import { openRoot } from "./open-root.ts";
import type { Disk } from "./disk.ts";
import { defaultDurability, type PromisedDurability } from "./evidence/admission.ts";
import { withExternalWrites } from "./external/external-driver.ts";
import { notify } from "./notify.ts";

const name = "filesystem";
const durabilities: readonly PromisedDurability[] = ["power-loss", "process"];
const details: BackendErrorDetails = { backend: name, verb: "open" };

/**
 * The capabilities with external writers. Filesystems have no compare-and-swap, so a precondition
 * would race with those writers. Reads may also miss an external write that has not been scanned
 * yet.
 */
const externalCapabilities = {
  externalWrites: true,
  preconditions: [],
  reads: "read-your-writes",
} as const;

const defaultRescanMs = 30_000;
/** The longest timer delay. Node treats a larger value as 1 ms. */
const longestRescanMs = 2 ** 31 - 1;

/** The interval between full scans, or undefined without external writers. */
function rescanMsOf(externalWrites: FsBackendOptions["externalWrites"]): number | undefined {
  if (externalWrites === undefined || externalWrites === false) return undefined;
  return externalWrites === true ? defaultRescanMs : (externalWrites.rescanMs ?? defaultRescanMs);
}

/**
 * Whether Node's permission model has disabled an API entirely, regardless of the granted paths.
 */
function isDisabledByPermissionModel(error: unknown): boolean {
  if (typeof error !== "object" || error === null) return false;
  const { message, cause } = error as Partial<Error>;
  const isDenied = errnoOf(error) === "ERR_ACCESS_DENIED";
  return (
    (isDenied && message?.includes("API is disabled") === true) ||
    isDisabledByPermissionModel(cause)
  );
}

/** See `createFsBackend`. */
export async function openFsBackend(options: FsBackendOptions, disk: Disk): Promise<StoreBackend> {
  checkOptions(options);
  const { root, faceName, adapters } = options;
  const { journal, platformProfile, onOpen, onProgress, externalWrites } = options;
  const durability = options.durability ?? (journal === true ? "power-loss" : defaultDurability);
  const startedAt = performance.now();
  try {
    const rescanMs = rescanMsOf(externalWrites);
    const isSoleWriter = rescanMs === undefined;
    const rootOptions = {
      isSoleWriter,
      faceName,
      durability,
      journal,
      profile: platformProfile,
      onProgress,
    };
    const { driver, tree } = await openRoot(root, rootOptions, disk);
    const backend = await createBackend(
      rescanMs === undefined ? driver : withExternalWrites(driver, tree, rescanMs),
      {
        name,
        defaultNamespace: options.defaultNamespace,
        // External writers can set any mtime, so mtimes cannot serve as positions.
        positions: isSoleWriter ? driver.positions : undefined,
        capabilities: {
          durability,
          restore: "atomic",
          sharing: "exclusive",
          ...(isSoleWriter ? {} : externalCapabilities),
        },
        ...(adapters === undefined ? {} : { adapters }),
      },
    );
    const milliseconds = performance.now() - startedAt;
    if (onOpen !== undefined) {
      const { resources, damaged } = backend.diagnostics().counts;
      const report = { ...driver.diagnostics(), resources, damaged, milliseconds };
      notify(`onOpen of the store ${report.root}`, onOpen, report);
    }
    return backend;
  } catch (error) {
    if (error instanceof TypeError) throw error;
    if (isDisabledByPermissionModel(error)) {
      const reason =
        "Node's permission model disables fsync and futimes, which this backend needs; run without --permission";
      throw new BackendError("unsupported", reason, {
        ...details,
        outcome: "none",
        retryable: false,
        cause: error,
      });
    }
    if (!(error instanceof StoreFailedError)) {
      const isSystemError = errnoOf(error) !== undefined;
      throw BackendError.from(isSystemError ? fsError(error, `open ${root}`) : error, details);
    }
    throw new BackendError("unavailable", error.message, {
      ...details,
      outcome: "unknown",
      cause: error,
    });
  }
}

/** @throws TypeError naming the option. */
export function checkOptions(options: FsBackendOptions): void {
  if (typeof options !== "object" || options === null) {
    throw new TypeError("the options must be an object");
  }
  const { root, faceName, durability, platformProfile } = options;
  checkText("root", root);
  if (root.includes("\0")) throw new TypeError("root must not contain NUL");
  if (faceName !== undefined) checkText("faceName", faceName);
  if (platformProfile !== undefined) checkText("platformProfile", platformProfile);
  if (durability !== undefined && !durabilities.includes(durability)) {
    throw new TypeError(`durability must be ${durabilities.join(" or ")}`);
  }
  if (options.journal !== undefined && typeof options.journal !== "boolean") {
    throw new TypeError(`journal must be true or false, not ${typeof options.journal}`);
  }
  if (options.journal === true && durability === "process") {
    throw new TypeError(
      'journal requires durability "power-loss"; remove the journal option or change the durability',
    );
  }
  checkExternalWrites(options.externalWrites);
  if (options.journal === true && rescanMsOf(options.externalWrites) !== undefined) {
    throw new TypeError(
      "journal and externalWrites cannot be combined, because the journal writes files late; remove one",
    );
  }
  for (const observer of ["onOpen", "onProgress"] as const) {
    const type = typeof options[observer];
    if (type !== "undefined" && type !== "function") {
      throw new TypeError(`${observer} must be a function, not ${type}`);
    }
  }
}

function checkExternalWrites(value: unknown): void {
  if (value === undefined || typeof value === "boolean") return;
  const rescanMs =
    typeof value === "object" && value !== null && "rescanMs" in value ? value.rescanMs : 1;
  if (
    typeof value !== "object" ||
    value === null ||
    !Number.isInteger(rescanMs) ||
    Number(rescanMs) < 1 ||
    Number(rescanMs) > longestRescanMs
  ) {
    throw new TypeError(
      `externalWrites must be a boolean or { rescanMs }, an integer from 1 to ${longestRescanMs}`,
    );
  }
}

function checkText(what: string, value: unknown): void {
  if (typeof value !== "string")
    throw new TypeError(`${what} must be a string, not ${typeof value}`);
  if (value === "" || !value.isWellFormed()) {
    throw new TypeError(`${what} must be a non-empty, well-formed Unicode string`);
  }
}
