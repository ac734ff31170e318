/**
 * The scratch stores of driver programs, for `interop` and the test of a mix. As under `--exec`,
 * they are temporary directories, because a program may read everything in its real one.
 */

import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, resolve } from "node:path";
import { BackendError } from "../contract/index.ts";
import { invalidAddress, type PluginTesting } from "../plugin/index.ts";
import { directoryIn } from "./program-address.ts";

const prefix = "engenho-scratch-";

export const programTesting: PluginTesting = {
  scratch(address, name) {
    const [scheme] = address.split(":", 1);
    if (directoryIn(address, ".") !== undefined)
      return `${scheme}:${resolve(tmpdir(), prefix + name)}`;
    const problem = `a driver program has scratch stores only at a path, such as ${scheme}:./data`;
    const remedy = "test one on a server with conformance --exec and --address";
    throw new BackendError("unsupported", `${problem}: ${remedy}`);
  },
  async destroy(address) {
    const directory = directoryIn(address, ".") ?? "";
    if (dirname(directory) !== resolve(tmpdir()) || !basename(directory).startsWith(prefix))
      throw invalidAddress("this is not the address of a scratch store");
    await rm(directory, { recursive: true, force: true });
  },
};
