/**
 * Starts a command of an install by git URL. Plain JavaScript, because Node strips no types below
 * node_modules.
 */

import { existsSync } from "node:fs";

/**
 * @param {string} command
 * @param {string} path The command's module, relative to `@engenho/`.
 */
export async function launch(command, path) {
  const program = new URL(`../../dist/node_modules/@engenho/${path}`, import.meta.url);
  if (existsSync(program)) {
    await import(program.href);
  } else {
    console.error(
      `${command}: the package was not built: install it with npm, and allow its prepare script`,
    );
    process.exitCode = 1;
  }
}
