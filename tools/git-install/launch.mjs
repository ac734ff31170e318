/**
 * Starts a command of an install by git URL, with the Node that came with it if the running one is
 * too old.
 */

import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { constants } from "node:os";
import { fileURLToPath } from "node:url";
import { privateNode } from "./private-node.mjs";
import { isSupportedNode } from "./supported-node.mjs";

const dist = new URL("../../dist/", import.meta.url);

/**
 * @param {string} command
 * @param {string} path The command's module, relative to `@engenho/`.
 */
export async function launch(command, path) {
  const program = new URL(`node_modules/@engenho/${path}`, dist);
  let node;
  try {
    node = isSupportedNode() ? undefined : privateNode(fileURLToPath(new URL("runtime", dist)));
  } catch {
    // Without tar, or without a writable directory, the private Node cannot be unpacked.
  }
  if (!existsSync(program)) {
    console.error(
      `${command}: the package was not built: install it with npm, and allow its prepare script`,
    );
    process.exitCode = 1;
  } else if (node === undefined) {
    // On an old Node, the command itself reports which version it needs.
    await import(program.href);
  } else {
    runWith(node, fileURLToPath(program));
  }
}

/**
 * @param {string} node
 * @param {string} program
 */
function runWith(node, program) {
  const child = spawn(node, [program, ...process.argv.slice(2)], { stdio: "inherit" });
  for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"])) {
    process.on(signal, () => child.kill(signal));
  }
  child.on("exit", (status, signal) => {
    process.exitCode = signal === null ? (status ?? 1) : 128 + constants.signals[signal];
  });
}
