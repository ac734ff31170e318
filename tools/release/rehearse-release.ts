/** Runs every step of a release except publishing, in a copy of the checkout. */

import { cpSync } from "node:fs";
import { basename, join } from "node:path";
import { pendingChangesets } from "./pending-changesets.ts";
import { copyRepository, installCopy } from "../workspace/copy-repository.ts";
import { runOrThrow } from "../workspace/run-or-throw.ts";
import { type Manifest, publishedPackages, readManifest } from "../workspace/published-packages.ts";

/** A package that would be published. */
export interface Publication {
  readonly name: string;
  /** The version that the checkout has. */
  readonly from: string;
  /** The version that would be published. */
  readonly version: string;
  /** Who could install it: `public`, or `restricted` if package.json says nothing. */
  readonly access: string;
  /** Bytes of the tarball. */
  readonly tarballBytes: number;
  /** Paths of the files in the tarball. */
  readonly files: readonly string[];
  /** Its package.json in the copy, after the versions were raised. */
  readonly manifest: Manifest;
}

/** One package in what `pnpm publish --json` writes. */
interface DryRun {
  readonly name: string;
  readonly version: string;
  readonly size: number;
  readonly files: readonly { readonly path: string }[];
}

/** Nothing listens on this port, so a dry run cannot contact a registry. */
const NO_REGISTRY = "http://127.0.0.1:9/";

/**
 * Raises the versions as the changesets say, and writes the changelogs. The checkout must be built;
 * it is left as it is.
 *
 * @param copy An empty directory, where the result can be looked at.
 */
export async function versionedCopy(repository: string, copy: string): Promise<void> {
  await copyRepository(repository, copy);
  for (const { directory } of publishedPackages(repository)) {
    const built = join("packages", basename(directory), "dist");
    cpSync(join(repository, built), join(copy, built), { recursive: true });
  }
  await installCopy(copy);
  // Changelogs name the commit of each changeset, so the copy needs a commit.
  const identity = ["-c", "user.name=release", "-c", "user.email=release@example.invalid"];
  await runOrThrow("git", ["init", "--quiet", "--initial-branch=main"], copy);
  await runOrThrow("git", ["add", "--all"], copy);
  await runOrThrow("git", [...identity, "commit", "--quiet", "--message=Rehearse a release"], copy);

  if (pendingChangesets(copy).length > 0) await runOrThrow("changeset", ["version"], copy);
}

/** Makes a {@link versionedCopy}, and lets pnpm say what it would publish. */
export async function rehearseRelease(repository: string, copy: string): Promise<Publication[]> {
  const before = new Map(
    publishedPackages(repository).map(({ manifest }) => [manifest.name, manifest]),
  );
  await versionedCopy(repository, copy);
  const environment = { ...process.env, NPM_CONFIG_REGISTRY: NO_REGISTRY };
  const flags = ["--recursive", "--dry-run", "--no-git-checks", "--json"];
  const output = await runOrThrow("pnpm", ["publish", ...flags], copy, environment);
  const dryRuns: readonly DryRun[] = JSON.parse(output.slice(output.indexOf("[")));
  return dryRuns.map(({ name, version, size, files }) => {
    const after = publishedPackages(copy).find(({ manifest }) => manifest.name === name);
    if (after === undefined) throw new Error(`pnpm would publish ${name}, which is private`);
    return {
      name,
      from: before.get(name)?.version ?? "none",
      version,
      access: after.manifest.publishConfig?.access ?? "restricted",
      tarballBytes: size,
      files: files.map(({ path }) => path),
      manifest: readManifest(after.directory),
    };
  });
}
