/** Writes src/schema/data: the fields of Kubernetes' types, read from the Go sources of its API. */

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { builtInKinds } from "../src/kinds/built-in-kinds.ts";
import { typeName } from "../src/schema/schema.ts";
import { followAliases, type GoType, readPackage } from "./read-package.ts";

const root = join(import.meta.dirname, "../../..");

/** Where Go keeps the sources of a module that the tests' servers are built from. */
function moduleDirectory(name: string): string {
  const cwd = join(root, "packages/testbed/go/kubernetes");
  const format = ["list", "-m", "-f", "{{.Dir}}", name];
  return execFileSync("go", format, { cwd, encoding: "utf8" }).trim();
}

const api = moduleDirectory("k8s.io/api");
const machinery = moduleDirectory("k8s.io/apimachinery");

const groups = new Set(
  builtInKinds.map(({ group, version }) => `${(group || "core").split(".")[0]}/${version}`),
);
const types = new Map<string, GoType>([
  ...readPackage(`${machinery}/pkg/apis/meta/v1`, "meta"),
  ...[...groups].flatMap((path) => [...readPackage(`${api}/${path}`, path.replace("/", "."))]),
]);

/** Only what the kinds lead to. */
const reached = new Set<string>();
function reach(name: string): void {
  const type = types.get(name);
  if (type === undefined || reached.has(name)) return;
  reached.add(name);
  for (const next of type.leadsTo) reach(next);
}
for (const kind of builtInKinds) reach(typeName(kind));
reach("meta.DeleteOptions");
// Bodies of subresources.
reach("autoscaling.v1.Scale");
reach("policy.v1.Eviction");

const isCore = (name: string): boolean => /^(core|meta)\./.test(name);
for (const [file, constant, what, belongs] of [
  ["core-types", "coreTypes", "the core group and of metadata", isCore],
  ["other-types", "otherTypes", "the other groups", (name: string) => !isCore(name)],
] as const) {
  const lines = [...reached].filter(belongs).toSorted();
  const text = lines.map((name) => {
    const { isAtomic = false, fields = [] } = types.get(name) ?? {};
    return [name, ...(isAtomic ? ["atomic"] : []), ...fields.map(followAliases)].join(" ");
  });
  const head = `/** The types of ${what}, written by \`node generate/main.ts\`; schema.ts says how to read it. */`;
  writeFileSync(
    join(import.meta.dirname, `../src/schema/data/${file}.ts`),
    `${head}\n\nexport const ${constant}: string = \`\n${text.join("\n")}\n\`;\n`,
  );
}
console.log(`${reached.size} types`);
