/** Extracts packages of another release of Debian than the host's, without installing them. */

import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { mustRun } from "../servers/run-program.ts";

export interface DebianPackages {
  /** Such as `trixie`. */
  readonly suite: string;
  readonly names: readonly string[];
  readonly withDependencies: boolean;
}

/** Throws an Error if apt fails. */
export async function extractPackages(
  packages: DebianPackages,
  tree: string,
  scratch: string,
): Promise<void> {
  const archives = await download(packages, scratch);
  // This one comes first, because it has the links from /bin and /lib into /usr.
  const isBase = (path: string): boolean => path.includes("/base-files_");
  for (const archive of archives.toSorted((a, b) => Number(isBase(b)) - Number(isBase(a))))
    await mustRun("dpkg-deb", ["--extract", archive, tree], { timeoutMs: 300_000 });
}

/** apt gets its own sources, lists and package database, so the host's stay as they are. */
async function download(
  { suite, names, withDependencies }: DebianPackages,
  scratch: string,
): Promise<readonly string[]> {
  const archives = join(scratch, "cache/archives");
  for (const directory of [archives, join(scratch, "lists")])
    await mkdir(join(directory, "partial"), { recursive: true });
  const keyring = "/usr/share/keyrings/debian-archive-keyring.gpg";
  const source = `deb [signed-by=${keyring}] ${await debianMirror()} ${suite} main\n`;
  await writeFile(join(scratch, "sources.list"), source);
  await writeFile(join(scratch, "status"), "");
  const settings = `
Dir::Etc::SourceList "${scratch}/sources.list";
Dir::Etc::SourceParts "-";
Dir::State::Lists "${scratch}/lists";
Dir::State::status "${scratch}/status";
Dir::State::extended_states "${scratch}/extended-states";
Dir::Cache "${scratch}/cache";
APT::Install-Recommends "false";
APT::Sandbox::User "root";
Acquire::Languages "none";
Acquire::Retries "3";
#clear Acquire::IndexTargets::deb::DEP-11;
#clear APT::Update;
`;
  await writeFile(join(scratch, "apt.conf"), settings);
  const apt = (...words: readonly string[]): Promise<string> =>
    mustRun("apt-get", [`--config-file=${scratch}/apt.conf`, ...words], {
      cwd: archives,
      timeoutMs: 900_000,
    });
  await apt("update", "--error-on=any");
  if (withDependencies) await apt("install", "--download-only", "--yes", ...names);
  else await apt("download", ...names);
  const files = await readdir(archives);
  return files.filter((name) => name.endsWith(".deb")).map((name) => join(archives, name));
}

/** The address from which the host gets Debian's packages. */
async function debianMirror(): Promise<string> {
  const filter = ["Label: Debian", "Created-By: Packages"];
  const listed = await mustRun("apt-get", ["indextargets", "--format", "$(REPO_URI)", ...filter]);
  const [mirror = ""] = listed.split("\n");
  if (mirror === "") throw new Error("apt has no lists of Debian's packages: run apt-get update");
  return mirror;
}
