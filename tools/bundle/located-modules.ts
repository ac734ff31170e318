/**
 * Finds the modules whose place on disk matters, and which a bundler therefore must not move:
 * those that read their own location, and those that they name by path, such as workers.
 */

import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve, sep } from "node:path";
import { parseSync, Visitor } from "rolldown/utils";

export interface LocatedModules {
  /** Modules that read their location from `import.meta`. */
  readonly readers: readonly string[];
  /** Modules that a reader names by a relative path. */
  readonly targets: readonly string[];
}

/**
 * @param source The package's `src` directory.
 * @param modules The absolute paths of all modules in it.
 * @throws Error If a reader names a file in `src` that is not a module, which `dist` would lack.
 */
export function locatedModules(source: string, modules: readonly string[]): LocatedModules {
  const readers: string[] = [];
  const targets = new Set<string>();
  for (const module of modules) {
    const paths = relativePathsOfReader(module);
    if (paths === undefined) continue;
    readers.push(module);
    for (const path of paths) {
      const file = resolve(dirname(module), path);
      // The extension differs between `src` and `dist`, so it is often computed.
      const target = `${file.replace(/\.(?:[jt]s)?$/, "")}.ts`;
      if (modules.includes(target)) targets.add(target);
      else if (file.startsWith(source + sep) && existsSync(file)) {
        throw new Error(
          `${module} names ${path}, which the build has no entry for: ` +
            "write the whole path of a module in one string, and keep other files outside src",
        );
      }
    }
  }
  return { readers, targets: [...targets] };
}

/**
 * @returns Its strings that start with `./` or `../`, except those
 *   of imports. Undefined if it does not read its location.
 */
function relativePathsOfReader(module: string): readonly string[] | undefined {
  const text = readFileSync(module, "utf8");
  if (!text.includes("import.meta")) return undefined;
  const { program, module: record } = parseSync(module, text);
  if (record.importMetas.length === 0) return undefined;

  const strings: string[] = [];
  const specifiers = new Set<unknown>();
  const skipSpecifier = (node: { source: unknown }) => {
    specifiers.add(node.source);
  };
  new Visitor({
    ImportDeclaration: skipSpecifier,
    ImportExpression: skipSpecifier,
    ExportAllDeclaration: skipSpecifier,
    ExportNamedDeclaration: skipSpecifier,
    Literal(node) {
      if (typeof node.value === "string" && !specifiers.has(node)) strings.push(node.value);
    },
    TemplateElement(node) {
      strings.push(node.value.raw);
    },
  }).visit(program);
  return strings.filter((string) => /^\.\.?\/./.test(string));
}
