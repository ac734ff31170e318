/** A child process that replaces a file with a given number of bytes and prints the result. */

import { BackendError } from "@engenho/sdk";
import { replaceFile } from "@engenho/sdk/files";

const [path = "", length] = process.argv.slice(2);
const failure = await replaceFile(path, new Uint8Array(Number(length)).fill(65)).then(
  () => undefined,
  (error: unknown) => BackendError.from(error),
);
const { code, outcome, reason } = failure ?? {};
console.log(JSON.stringify({ code, outcome, reason }));
