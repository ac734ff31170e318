/**
 * Writes a package's JavaScript as a few files, because Node spends most of a short command on
 * finding and loading modules. Other packages stay imports, so that all share one SDK.
 */

import { readdirSync, readFileSync, realpathSync } from "node:fs";
import { isAbsolute, join, posix, relative, sep } from "node:path";
import { build, type Plugin } from "rolldown";
import { transformSync } from "rolldown/utils";
import { locatedModules } from "./located-modules.ts";

/**
 * Exports, commands and workers get the same path in `dist` that they have in `src`. A module that
 * uses `import.meta` stays in its directory. Other shared code goes to `dist/chunks`.
 * @param path The package's directory.
 */
export async function bundlePackage(path: string): Promise<void> {
  const directory = realpathSync(path);
  await build({
    cwd: directory,
    // With "node", the bundler's helpers would import Node, which the SDK's main entry must not.
    platform: "neutral",
    external: (specifier) =>
      !specifier.startsWith(".") && !isAbsolute(specifier) && !isHelper(specifier),
    preserveEntrySignatures: "strict",
    plugins: [entries(directory)],
    output: {
      dir: join(directory, "dist"),
      minify: false,
      minifyInternalExports: false,
      sourcemap: true,
      // The package includes `src`.
      sourcemapExcludeSources: true,
    },
  });
}

/** The bundler adds these imports itself when it rewrites newer syntax. */
function isHelper(specifier: string): boolean {
  return specifier.includes("@oxc-project");
}

/** Adds the package's entries, and fails the build if a module would be missing or misplaced. */
function entries(directory: string): Plugin {
  const source = join(directory, "src");
  const modules = readdirSync(source, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".ts") && !path.endsWith(".d.ts"))
    .map((path) => join(source, path))
    .toSorted();
  const { readers, targets } = locatedModules(source, modules);
  const loadedFromOutside = new Set([...declaredEntries(directory), ...targets]);
  const innerReaders = readers.filter((module) => !loadedFromOutside.has(module));
  const entryName = (module: string): string =>
    relative(directory, module)
      .replaceAll(sep, "/")
      .replaceAll(/^src\/|\.ts$/g, "");

  return {
    name: "entries",
    options: (options) => ({
      ...options,
      input: Object.fromEntries(
        [...loadedFromOutside].map((module) => [entryName(module), module]),
      ),
    }),
    buildStart() {
      // As entries, no two of them share a file.
      for (const id of innerReaders) this.emitFile({ type: "chunk", id });
    },
    // `sideEffects: false` describes the exports. A command imports modules only to run them.
    transform: () => ({ moduleSideEffects: true }),
    outputOptions: (options) => ({
      ...options,
      chunkFileNames({ moduleIds }) {
        const reader = readers.find((module) => moduleIds.includes(module));
        if (reader === undefined) return "chunks/[name].js";
        return `${entryName(reader)}.chunk.js`;
      },
    }),
    generateBundle(_, bundle) {
      const files = Object.values(bundle).filter((file) => file.type === "chunk");
      const imported = new Set(files.flatMap((file) => [...file.imports, ...file.dynamicImports]));
      // The entry of an inner reader only re-exports it, and nothing loads that.
      for (const { facadeModuleId, fileName, moduleIds } of files) {
        if (!innerReaders.includes(facadeModuleId ?? "") || imported.has(fileName)) continue;
        if (moduleIds.length > 0) this.error(withoutEntry(facadeModuleId));
        delete bundle[fileName];
        delete bundle[`${fileName}.map`];
      }
      for (const reader of readers) {
        const file = files.find(({ moduleIds }) => moduleIds.includes(reader));
        if (file && posix.dirname(file.fileName) === posix.dirname(entryName(reader))) continue;
        this.error(
          `${reader} uses import.meta, but was moved to another directory: use it in a module of its own`,
        );
      }
      const bundled = new Set(this.getModuleIds());
      for (const module of modules) {
        if (!bundled.has(module) && !hasOnlyTypes(module)) this.error(withoutEntry(module));
      }
    },
  };
}

/** The sources of the package's exports and commands. */
function declaredEntries(directory: string): readonly string[] {
  const { exports, bin = {} } = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
  const exported = Object.values<Readonly<Record<string, string>>>(exports).flatMap(
    (target) => target["@engenho/source"] ?? target["default"] ?? [],
  );
  return [...exported, ...Object.values<string>(bin)].map((built) =>
    join(directory, built.replace(/^\.\/dist\/(.*)\.js$/, "src/$1.ts")),
  );
}

function withoutEntry(module: string | null): string {
  return (
    `${module} has no entry in the build: import it, or write its path in one string, ` +
    'such as "./name.ts", in the module that finds it through import.meta'
  );
}

function hasOnlyTypes(module: string): boolean {
  const { code } = transformSync(module, readFileSync(module, "utf8"));
  return ["", "export {};"].includes(code.replaceAll(/\/\*.*?\*\/|\/\/[^\n]*/gs, "").trim());
}
