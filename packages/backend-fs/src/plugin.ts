/** Addresses of directories: `./data`, and `dir:./data?durability=process`. */

import { existsSync, realpathSync } from "node:fs";
import { rm, stat, truncate } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import {
  BackendError,
  type BackendPlugin,
  invalidAddress,
  parameter,
  parseAddress,
  referenceKey,
  type ResourceRef,
} from "@engenho/sdk";
import { copyDirectory } from "@engenho/sdk/files";
import { layoutToRead } from "./choose-layout.ts";
import { lateThreadRunner } from "./commit/late-thread-runner.ts";
import { type Disk, disk } from "./disk.ts";
import { errnoOf } from "./errno.ts";
import { fsError } from "./fs-error.ts";
import { metaFile } from "./internal-directories.ts";
import { loadTree } from "./load-tree.ts";
import { openFsBackend } from "./open-fs-backend.ts";
import { openUnwritable } from "./open-unwritable.ts";
import type { FsBackendOptions } from "./options.ts";
import { inProcessReader } from "./reading/in-process-reader.ts";

interface Directory {
  readonly root: string;
  readonly settings: {
    readonly durability?: "power-loss" | "process";
    readonly journal?: boolean;
  };
}

const scratchPrefix = ".engenho-scratch-";

/**
 * Most commands write a few files, and the suite opens thousands of small stores. Starting threads
 * would take longer than that work. Appends to a journal have an order, so they keep one runner.
 */
const lateThreadDisk: Disk = {
  ...disk,
  makeRunner: (place) =>
    place.inOrder === true ? disk.makeRunner(place) : lateThreadRunner(place),
};

/**
 * Opens a directory by its path, or by `dir:PATH` with the parameters `durability` and `journal`.
 */
export const plugin: BackendPlugin = {
  version: 1,
  help: [
    ["./data", "a directory"],
    ["dir:./data?journal=true", "a directory with parameters: durability, journal"],
  ],
  parse(address, { base }) {
    const { root, settings } = parseDirectory(address, base);
    return {
      key: canonicalPath(root),
      settings,
      async open({ create, readOnly, defaultNamespace, onProgress }) {
        if (!create && !(await hasStore(root))) {
          throw new BackendError("not_found", `there is no store in ${root}`, { verb: "open" });
        }
        const options: FsBackendOptions = {
          ...settings,
          root,
          defaultNamespace,
          onProgress: ({ read, found }) => onProgress?.(`${read} of ${found} files`),
        };
        try {
          return await openFsBackend(options, lateThreadDisk);
        } catch (error) {
          if (readOnly !== true || !BackendError.is(error, "permission_denied")) throw error;
          return await openUnwritable(options, error);
        }
      },
    };
  },
  testing: {
    scratch(address, name) {
      const { root, settings } = parseDirectory(address, ".");
      // Inside the directory, which may be a mount point. A store ignores hidden names.
      const path = join(nearestExisting(root), scratchPrefix + name);
      const query = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
      return `dir:${path.replaceAll(/[%?]/g, encodeURIComponent)}?${query.join("&")}`;
    },
    async destroy(address) {
      await rm(parseDirectory(address, ".").root, { recursive: true, force: true });
    },
    async copy(from, to) {
      const source = parseDirectory(from, ".").root;
      if (existsSync(source)) copyDirectory(source, parseDirectory(to, ".").root);
    },
    async truncate(address, ref) {
      const { root } = parseDirectory(address, ".");
      const path = join(root, await findFile(root, ref));
      await truncate(path, Math.floor((await stat(path)).size / 2));
    },
  },
};

/** On a disk that ignores case, the path of a resource depends on what else the store holds. */
async function findFile(root: string, ref: ResourceRef): Promise<string> {
  const layout = await layoutToRead(root);
  const { files } = await loadTree(root, inProcessReader(root), layout);
  const key = referenceKey(ref);
  return files.find((file) => referenceKey(file.ref) === key)?.path ?? layout.pathOf(ref);
}

/** A root that cannot be read is not missing, which a mix would take for a lost part. */
async function hasStore(root: string): Promise<boolean> {
  try {
    await stat(join(root, metaFile));
    return true;
  } catch (error) {
    if (["ENOENT", "ENOTDIR"].includes(errnoOf(error) ?? "")) return false;
    throw fsError(error, `enter ${root}`);
  }
}

function parseDirectory(address: string, base: string): Directory {
  if (!/^[a-z][a-z0-9+.-]+:/.test(address)) return { root: resolve(base, address), settings: {} };
  const { target, parameters } = parseAddress(address, {
    durability: parameter.oneOf("power-loss", "process"),
    journal: parameter.boolean,
  });
  // dir:///srv/data is dir:/srv/data. With two slashes, dir://data would silently mean /data.
  if (target === "" || /^\/\/[^/]/.test(target)) {
    throw invalidAddress("dir: needs a path: write dir:./data or dir:/srv/data");
  }
  if (/^~(?:\/|$)/.test(target))
    throw invalidAddress("~ is not expanded here: write the whole path");
  const path = target.replaceAll(/%(?:25|3f|20)/gi, decodeURIComponent);
  return { root: resolve(base, path), settings: parameters };
}

/**
 * Resolves symbolic links and letter case, so that two paths to one directory have one key, also
 * before the directory exists.
 */
function canonicalPath(path: string): string {
  const existing = nearestExisting(path);
  return join(realpathSync.native(existing), relative(existing, path));
}

function nearestExisting(path: string): string {
  return existsSync(path) || path === dirname(path) ? path : nearestExisting(dirname(path));
}
