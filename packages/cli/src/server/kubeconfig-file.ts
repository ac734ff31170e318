/** Writes the kubeconfigs of `serve`, and tells the user how to use them. */

import { mkdtemp, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { BackendError } from "@engenho/sdk";
import { replaceFile } from "@engenho/sdk/files";
import { fileError } from "@engenho/sdk/internal";
import { shellWord } from "../terminal/shell-word.ts";

/**
 * `--kubeconfig` names a file to read in most tools, so a user may well pass `~/.kube/config`.
 *
 * @throws BackendError `conflict` if the path holds anything but a kubeconfig of an earlier run.
 */
export async function checkKubeconfigPath(path: string): Promise<void> {
  try {
    if ((await stat(path)).isFile() && isReplaceable(await readFile(path, "utf8"))) return;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return;
    throw fileError(error, `read ${path}`);
  }
  const reason = `kubeconfig: ${path} exists, and engenho serve did not write it: name a new file`;
  throw new BackendError("conflict", reason);
}

/** kubectl rewrites the file as YAML when it changes the context, so this reads both notations. */
function isReplaceable(text: string): boolean {
  const names = [...text.matchAll(/^[\s-]*"?name"?: *"?([^\s",]*)/gm)].map(([, name]) => name);
  return text.trim() === "" || (names.length === 3 && names.every((name) => name === "engenho"));
}

/** The kubeconfigs of one run. Disposing of it removes the temporary ones. */
export class KubeconfigFiles implements AsyncDisposable {
  #directory: string | undefined;
  #count = 0;

  /**
   * Returns the absolute path of the file, which only its owner can read.
   *
   * @param path Default: a temporary file.
   * @throws BackendError
   */
  async write(content: string, path: string | undefined): Promise<string> {
    if (path !== undefined) {
      await replaceFile(path, Buffer.from(content), { mode: 0o600 });
      return resolve(path);
    }
    try {
      this.#directory ??= await mkdtemp(join(tmpdir(), "engenho-"));
      const name = ++this.#count === 1 ? "kubeconfig" : `kubeconfig-${this.#count}`;
      await writeFile(join(this.#directory, name), content, { mode: 0o600 });
      return join(this.#directory, name);
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException;
      const reason = `cannot write a kubeconfig in ${tmpdir()} (${code}): use --kubeconfig FILE, or set TMPDIR`;
      throw new BackendError("unavailable", reason, { cause });
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#directory !== undefined) await rm(this.#directory, { recursive: true, force: true });
  }
}

/** The line that makes a shell use the kubeconfig, and a first command to try. */
export function kubeconfigCommands(
  path: string,
  platform: NodeJS.Platform = process.platform,
): { readonly setVariable: string; readonly example: string } {
  const get = "get all --all-namespaces";
  if (platform !== "win32") {
    return { setVariable: `export KUBECONFIG=${shellWord(path)}`, example: `kubectl ${get}` };
  }
  // The first line is for PowerShell, which also ends a string at a typographic quote. The second
  // needs no variable, so it works in cmd.exe and Git Bash too.
  const forward = path.replaceAll("\\", "/");
  return {
    setVariable: `$env:KUBECONFIG = '${forward.replaceAll(/['\u2018-\u201B]/g, "$&$&")}'`,
    example: `kubectl --kubeconfig "${forward}" ${get}`,
  };
}
