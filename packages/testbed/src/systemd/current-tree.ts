/** A root directory with a current systemd and podman, extracted from Debian's next release. */

import { existsSync } from "node:fs";
import { copyFile, mkdir, readdir, rm, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { mustRun } from "../servers/run-program.ts";
import { cachedTree } from "./cached-tree.ts";
import { imageScript } from "./podman-tree.ts";

/** The first release with systemd 258 or later, which removed settings that earlier ones have. */
const suite = "forky";

/** apt adds their dependencies, except for the essential packages, which are listed here. */
const packages = [
  "base-files",
  "base-passwd",
  "bash",
  "bsdutils",
  "busybox-static",
  "catatonit",
  "coreutils",
  "dash",
  "dbus",
  "dbus-user-session",
  "findutils",
  "grep",
  "hostname",
  "iproute2",
  "libc-bin",
  "libpam-systemd",
  // For Node, which tests run inside the machine.
  "libstdc++6",
  "mawk",
  "mount",
  "nftables",
  "openssl",
  "podman",
  "runc",
  "sed",
  "systemd",
  "tar",
  "util-linux",
];

/** What the packages' installers would create, and the machine's settings. */
const files: Readonly<Record<string, string>> = {
  "etc/hosts": "127.0.0.1 localhost\n",
  "etc/resolv.conf": "",
  // Without an ID, systemd takes this for a first boot, and enables every service.
  "etc/machine-id": "0123456789abcdef0123456789abcdef\n",
  "etc/pam.d/other": "auth required pam_deny.so\n",
  "etc/pam.d/systemd-user": "account required pam_permit.so\nsession optional pam_systemd.so\n",
  // crun raises a limit that only the host's root may raise.
  "etc/containers/containers.conf": '[engine]\nruntime="runc"\n',
};

/**
 * Returns the path of the directory, which is created once and cached. Throws an Error if apt
 * fails.
 */
export function currentTree(): Promise<string> {
  return cachedTree(`systemd-debian-${suite}`, "tree-3", async (tree, scratch) => {
    const archives = await download(scratch);
    // This one comes first, because it has the links from /bin and /lib into /usr.
    const isBase = (path: string): boolean => path.includes("/base-files_");
    for (const archive of archives.toSorted((a, b) => Number(isBase(b)) - Number(isBase(a))))
      await mustRun("dpkg-deb", ["--extract", archive, tree], { timeoutMs: 300_000 });
    await configure(tree);
  });
}

/** apt gets its own sources, lists and package database, so the host's stay as they are. */
async function download(scratch: string): Promise<readonly string[]> {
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
    mustRun("apt-get", [`--config-file=${scratch}/apt.conf`, ...words], { timeoutMs: 900_000 });
  await apt("update", "--error-on=any");
  await apt("install", "--download-only", "--yes", ...packages);
  const names = await readdir(archives);
  return names.filter((name) => name.endsWith(".deb")).map((name) => join(archives, name));
}

/** The address from which the host gets Debian's packages. */
async function debianMirror(): Promise<string> {
  const filter = ["Label: Debian", "Created-By: Packages"];
  const listed = await mustRun("apt-get", ["indextargets", "--format", "$(REPO_URI)", ...filter]);
  const [mirror = ""] = listed.split("\n");
  if (mirror === "") throw new Error("apt has no lists of Debian's packages: run apt-get update");
  return mirror;
}

async function configure(tree: string): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(tree, path)), { recursive: true });
    await rm(join(tree, path), { force: true });
    await writeFile(join(tree, path), text);
  }
  for (const name of ["passwd", "group"])
    await copyFile(join(tree, `usr/share/base-passwd/${name}.master`), join(tree, "etc", name));
  await mustRun("chroot", [tree, "systemd-sysusers"]);
  if (!existsSync(join(tree, "usr/bin/awk"))) await symlink("mawk", join(tree, "usr/bin/awk"));
  await writeFile(join(tree, "usr/bin/make-busybox-image"), imageScript, { mode: 0o755 });
}
