/** The configuration files of a new package. */

import type { KitSource } from "./kit-source.ts";
import type { Start } from "./starts.ts";

/** The tool versions that this repository is tested with. A test keeps them in step. */
export const toolVersions: Readonly<Record<string, string>> = {
  "@types/node": "26.6.13",
  typescript: "7.1.2",
  vitest: "5.1.2",
};

export function packageJson(name: string, start: Start, kit: KitSource): object {
  const tools = Object.entries(toolVersions).map(([tool, version]) => [tool, `^${version}`]);
  return {
    name,
    version: "0.1.0",
    private: true,
    description: "An engenho backend plugin",
    type: "module",
    exports: { ".": { types: "./dist/index.d.ts", default: "./dist/index.js" } },
    files: ["dist"],
    scripts: {
      build: "tsc -p tsconfig.build.json",
      check: "tsc",
      conformance: "conformance ./conformance.ts --workers auto",
      prepare: "npm run build",
      smoke: "conformance ./conformance.ts --smoke --bail",
      test: "vitest run",
    },
    dependencies: start.dependencies,
    // Optional, because the commands supply their own copy if the project has none.
    peerDependencies: { "@engenho/sdk": "*" },
    peerDependenciesMeta: { "@engenho/sdk": { optional: true } },
    devDependencies: {
      ...kit.dependencies,
      ...Object.fromEntries(tools),
      ...start.devDependencies,
    },
    engines: { node: ">=26" },
  };
}

/** For type checking. `erasableSyntaxOnly` keeps the sources runnable by Node without a build. */
export const tsconfig: object = {
  compilerOptions: {
    // esbuild, which tsx and many bundlers use, does not know the target es2026.
    target: "esnext",
    lib: ["es2026", "esnext.disposable"],
    types: ["node"],
    module: "nodenext",
    noEmit: true,
    rewriteRelativeImportExtensions: true,
    erasableSyntaxOnly: true,
    verbatimModuleSyntax: true,
    strict: true,
    noUncheckedIndexedAccess: true,
    exactOptionalPropertyTypes: true,
    skipLibCheck: true,
  },
  exclude: ["node_modules", "dist"],
};

/** For the published build. */
export const tsconfigBuild: object = {
  extends: "./tsconfig.json",
  compilerOptions: {
    noEmit: false,
    declaration: true,
    sourceMap: true,
    rootDir: "src",
    outDir: "dist",
  },
  include: ["src"],
};
