/** Finds the plugins that write and open the recorded stores, all with the scheme `my-backend`. */

import { join } from "node:path";

const repository = join(import.meta.dirname, "../..");

export const currentTemplates: string = join(repository, "packages/conformance/templates");

/**
 * Returns the `backends` option of `openStore`.
 * @param program A template's name, or `object-files`: the object-store template needs a server,
 *   and that plugin writes the same log to files.
 */
export function backendsOf(program: string, templates: string = currentTemplates): string[] {
  const directory =
    program === "object-files"
      ? join(repository, "tests/object-files")
      : join(templates, program, "src");
  return [`my-backend=${join(directory, "plugin.ts")}`];
}
