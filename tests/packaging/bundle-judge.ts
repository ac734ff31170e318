/** Compiles the mutants, which are not published, for a project that has the packed suite. */

import { isAbsolute, join } from "node:path";
import { build } from "rolldown";

/** Writes a program that judges the mutant that its argument names, and returns its path. */
export async function bundleJudge(project: string): Promise<string> {
  const dir = join(project, "mutants");
  await build({
    input: { judge: join(import.meta.dirname, "runtimes/judge.ts") },
    platform: "node",
    external: (specifier) => !specifier.startsWith(".") && !isAbsolute(specifier),
    plugins: [
      {
        // Otherwise the bundle would hold a second suite, with its own patches of Node.
        name: "packed-requirements",
        resolveId: (specifier) =>
          specifier.endsWith("/requirements/index.ts")
            ? { id: "@engenho/conformance", external: true }
            : undefined,
      },
    ],
    // Some mutants name their own module, whose default export a child process loads.
    treeshake: false,
    output: { dir, preserveModules: true },
  });
  return join(dir, "judge.js");
}
