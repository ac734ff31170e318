/** Records the declarations and the exported names of every public entry point. */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import ts from "typescript";
import { type PublishedPackage, publishedPackages } from "../../workspace/published-packages.ts";
import { packTypes } from "../packed-types.ts";

interface EntryPoint {
  /** As users import it. */
  readonly specifier: string;
  readonly declarations: string;
}

/** Writes the types, and in `exports` a program that names every export of each entry point. */
export function recordTypes(repository: string, programs: string, name: string): void {
  const types = new Map<string, string>();
  const packages = publishedPackages(repository);
  // TypeScript treats packages of equal name and version as one, so this version is never released.
  const entryPoints = packages.flatMap((one) => recordManifest(one, types, `0.0.0-r${name}`));
  const program = ts.createProgram(
    entryPoints.map(({ declarations }) => declarations),
    { module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ESNext, types: [] },
  );

  mkdirSync(join(programs, "exports"));
  for (const entryPoint of entryPoints) {
    const file = `${entryPoint.specifier.replace("@engenho/", "").replaceAll("/", "-")}.ts`;
    writeFileSync(join(programs, "exports", file), reexportAll(program, entryPoint));
  }
  for (const { fileName } of program.getSourceFiles()) {
    for (const { directory, manifest } of packages) {
      const path = relative(join(directory, "dist"), fileName);
      if (!path.startsWith(".."))
        types.set(join(manifest.name, path), readFileSync(fileName, "utf8"));
    }
  }
  packTypes(programs, types);
}

function recordManifest(
  { directory, manifest }: PublishedPackage,
  types: Map<string, string>,
  version: string,
): readonly EntryPoint[] {
  const { name } = manifest;
  const entryPoints: EntryPoint[] = [];
  const exports: Record<string, { readonly types: string }> = {};
  for (const [subpath, target] of Object.entries(manifest.publishConfig?.exports ?? {})) {
    const declarations = typeof target === "string" ? undefined : target["types"];
    // `internal` is documented as unstable.
    if (declarations === undefined || subpath.startsWith("./internal")) continue;
    exports[subpath] = { types: declarations.replace("dist/", "") };
    entryPoints.push({
      specifier: name + subpath.slice(1),
      declarations: join(directory, declarations),
    });
  }
  const text = JSON.stringify({ name, version, type: "module", exports }, null, 2);
  types.set(join(name, "package.json"), `${text}\n`);
  return entryPoints;
}

function reexportAll(program: ts.Program, { specifier, declarations }: EntryPoint): string {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(declarations);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${declarations} is not a module`);
  const lines = checker.getExportsOfModule(module).map((symbol) => {
    const isAlias = (symbol.flags & ts.SymbolFlags.Alias) !== 0;
    const { flags } = isAlias ? checker.getAliasedSymbol(symbol) : symbol;
    return `  ${(flags & ts.SymbolFlags.Value) === 0 ? "type " : ""}${symbol.name},\n`;
  });
  return `export {\n${lines.toSorted().join("")}} from "${specifier}";\n`;
}
