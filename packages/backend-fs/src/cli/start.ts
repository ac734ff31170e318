/** Runs `engenho-fs` in this process. */

import { styleText } from "node:util";
import { main } from "./main.ts";

// A closed pipe (`| head`) is not an error. Any other failure to write the output is.
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (error.code === "EPIPE") return;
  process.stderr.write(`engenho-fs: cannot write output: ${error.message}\n`);
  process.exit(2);
});
process.stderr.on("error", () => undefined); // the exit status still reports the result

process.exitCode = await main(process.argv.slice(2), {
  print: (line) => void process.stdout.write(`${line}\n`),
  printError: (line) => void process.stderr.write(`${line}\n`),
  // styleText checks whether the stream is a terminal, and honours NO_COLOR and FORCE_COLOR.
  paint: (style, text) => styleText(style, text, { stream: process.stdout }),
});
