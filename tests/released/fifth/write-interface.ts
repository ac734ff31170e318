/**
 * Records the public interface of the fifth release: declarations in `types`, a program that names every export of each entry point
 * in `exports`, and the subcommands and options of each command in `commands.json`. Run it at this path in a built clone of commit
 * a429b29b:
 *
 *     node tests/released/fifth/write-interface.ts
 */

import { execFileSync } from "node:child_process";
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import ts from "../../../tools/docs/node_modules/typescript/lib/typescript.js";

const packages = join(import.meta.dirname, "../../../packages");
const types = join(import.meta.dirname, "types");
const names = join(import.meta.dirname, "exports");
for (const directory of [types, names]) rmSync(directory, { recursive: true, force: true });

interface EntryPoint {
  /** As users import it. */
  readonly specifier: string;
  readonly declarations: string;
}

/** A version that is never released, because TypeScript treats packages of equal name and version as one. */
const version = "0.0.0-fifth";
const entryPoints: EntryPoint[] = [];
for (const path of globSync(`${packages}/*/package.json`).toSorted()) {
  const { name, private: isPrivate, publishConfig } = JSON.parse(readFileSync(path, "utf8"));
  if (isPrivate === true) continue;
  const exports: Record<string, { readonly types: string }> = {};
  for (const [subpath, target] of Object.entries<{ readonly types?: string }>(
    publishConfig.exports,
  )) {
    // `internal` is documented as unstable.
    if (target.types === undefined || subpath === "./internal") continue;
    exports[subpath] = { types: target.types.replace("dist/", "") };
    const declarations = join(dirname(path), target.types);
    entryPoints.push({ specifier: join(name, subpath), declarations });
  }
  mkdirSync(join(types, name), { recursive: true });
  const manifest = JSON.stringify({ name, version, type: "module", exports }, null, 2);
  writeFileSync(join(types, name, "package.json"), `${manifest}\n`);
}

const program = ts.createProgram(
  entryPoints.map(({ declarations }) => declarations),
  { module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ES2024, types: [], skipLibCheck: true },
);
const checker = program.getTypeChecker();

for (const { specifier, declarations } of entryPoints) {
  const source = program.getSourceFile(declarations);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${declarations} is not a module`);
  const lines = checker.getExportsOfModule(module).map((symbol) => {
    const isAlias = (symbol.flags & ts.SymbolFlags.Alias) !== 0;
    const { flags } = isAlias ? checker.getAliasedSymbol(symbol) : symbol;
    return `  ${(flags & ts.SymbolFlags.Value) === 0 ? "type " : ""}${symbol.name},\n`;
  });
  const file = `${specifier.replace("@engenho/", "").replaceAll("/", "-")}.ts`;
  mkdirSync(names, { recursive: true });
  writeFileSync(
    join(names, file),
    `export {\n${lines.toSorted().join("")}} from "${specifier}";\n`,
  );
}

/** The modules that the entry points lead to. */
for (const { fileName } of program.getSourceFiles()) {
  const [, folder, rest = ""] = /\/packages\/([^/]+)\/dist\/(.*)$/.exec(fileName) ?? [];
  if (folder !== undefined) cpSync(fileName, join(types, `@engenho/${folder}`, rest));
}

const programs: Readonly<Record<string, string>> = {
  conformance: "conformance/dist/cli/bin.js",
  engenho: "cli/dist/bin.js",
};

/** The flags in a command's help. */
function flagsOf(command: string): readonly string[] {
  const [name = "", ...subcommand] = command.split(" ");
  const args = [join(packages, programs[name] ?? ""), ...subcommand, "--help"];
  const help = execFileSync(process.execPath, args, { encoding: "utf8" });
  const lines = help.matchAll(/^ +(?:(-\w), )?(--[a-z-]+)/gm);
  return [...lines].flatMap((match) => match.slice(1)).filter((flag) => flag !== undefined);
}

const commands = [
  "conformance",
  ...["init", "explain", "list", "interop"].map((name) => `conformance ${name}`),
  ...[
    "serve",
    "apply",
    "get",
    "watch",
    "delete",
    "snapshot",
    "restore",
    "copy",
    "diff",
    "doctor",
    "forget",
    "completion",
  ].map((name) => `engenho ${name}`),
];
writeFileSync(
  join(import.meta.dirname, "commands.json"),
  `${JSON.stringify(Object.fromEntries(commands.map((name) => [name, flagsOf(name)])), null, 2)}\n`,
);
