/**
 * Writes the tarball of every published package to packs/, with the settings that pnpm needs to
 * install them.
 */

import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runOrThrow } from "./workspace/run-or-throw.ts";
import { publishedPackages } from "./workspace/published-packages.ts";

const repository = join(import.meta.dirname, "..");
const packs = join(repository, "packs");
rmSync(packs, { recursive: true, force: true });
mkdirSync(packs);

const manifests = publishedPackages(repository).map(({ manifest }) => manifest);
const filters = manifests.flatMap(({ name }) => ["--filter", name]);
await runOrThrow(
  "pnpm",
  ["--recursive", ...filters, "pack", "--pack-destination", packs],
  repository,
);

const overrides = manifests.map(({ name, version }) => {
  const tarball = join(packs, `${name.replace("@", "").replace("/", "-")}-${version}.tgz`);
  return `  "${name}": ${JSON.stringify(`file:${tarball}`)}`;
});
const settings = `# The packages depend on each other, and no registry has them.
overrides:
${overrides.join("\n")}

# These work without their install scripts.
allowBuilds:
  cbor-extract: false
  esbuild: false
  protobufjs: false
`;
writeFileSync(join(packs, "pnpm-workspace.yaml"), settings);
