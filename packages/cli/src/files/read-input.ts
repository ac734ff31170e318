/** Reads the files that users name. */

import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { BackendError } from "@engenho/sdk";

const readProblems: Readonly<Record<string, string>> = {
  ENOENT: "does not exist",
  ENOTDIR: "does not exist",
  EISDIR: "is a directory, not a file",
};

/** Returns the bytes of a file, or of standard input for `-`. */
export async function readInput(file: string): Promise<Uint8Array> {
  if (file === "-") return buffer(process.stdin);
  if (file === "") throw new BackendError("not_found", "a file name is empty");
  if (/^https?:\/\//i.test(file)) {
    // The URL is left out of the message because it may contain a password.
    const reason = "files cannot be read from a URL: download the file, or pipe it in with -";
    throw new BackendError("unsupported", reason);
  }
  return readFile(file).catch((cause: NodeJS.ErrnoException) => {
    const problem = readProblems[cause.code ?? ""];
    if (problem === undefined) throw cause;
    throw new BackendError("not_found", `${file} ${problem}`, { cause });
  });
}

/** Decodes UTF-8, or the UTF-16 that Windows PowerShell writes, and drops the byte order mark. */
export async function readText(file: string): Promise<string> {
  const bytes = await readInput(file);
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    // NUL characters mean UTF-16 without a byte order mark, or a binary file.
    if (!text.includes("\0")) return text;
  } catch {
    // Reported below, with the line number.
  }
  const lines = new TextDecoder(encoding).decode(bytes).split("\n");
  const line = 1 + lines.findIndex((one) => /[\0\ufffd]/.test(one));
  throw new BackendError(
    "invalid_manifest",
    `${file}:${line}: this is not UTF-8: save the file in that encoding`,
  );
}

/** Runs `step`, and prefixes any error with a place such as `cluster.yaml:7`. */
export async function at<T>(place: string, step: () => T | Promise<T>): Promise<T> {
  try {
    return await step();
  } catch (cause) {
    const { code, reason } = BackendError.from(cause);
    // Libraries reject bad options with a TypeError. Here the options come from the user's file.
    throw new BackendError(
      cause instanceof TypeError ? "invalid_manifest" : code,
      `${place}: ${reason}`,
      { cause },
    );
  }
}
