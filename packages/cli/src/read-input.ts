/** Reads the files that users name. */

import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { BackendError } from "@engenho/sdk";

/** The bytes of a file, or of standard input for `-`. */
export async function readInput(file: string): Promise<Uint8Array> {
  if (file === "-") return buffer(process.stdin);
  return readFile(file).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code !== "ENOENT" && cause.code !== "EISDIR") throw cause;
    const problem = cause.code === "ENOENT" ? "does not exist" : "is a directory, not a file";
    throw new BackendError("not_found", `${file} ${problem}`, { cause });
  });
}

/** UTF-8, or the UTF-16 that Windows PowerShell writes; without the byte order mark. */
export async function readText(file: string): Promise<string> {
  const bytes = await readInput(file);
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    if (!text.includes("\0")) return text;
  } catch {
    // Reported below, like UTF-16 without a mark.
  }
  const lines = new TextDecoder(encoding).decode(bytes).split("\n");
  const line = 1 + lines.findIndex((one) => /[\0\ufffd]/.test(one));
  throw new BackendError(
    "invalid_manifest",
    `${file}:${line}: this is not UTF-8: save the file in that encoding`,
  );
}

/** Puts a place such as `cluster.yaml:7` before whatever goes wrong in a step. */
export async function at<T>(place: string, step: () => T | Promise<T>): Promise<T> {
  try {
    return await step();
  } catch (cause) {
    const { code, reason } = BackendError.from(cause);
    // Libraries refuse options with a TypeError; here the options come from a file.
    throw new BackendError(
      cause instanceof TypeError ? "invalid_manifest" : code,
      `${place}: ${reason}`,
      { cause },
    );
  }
}
