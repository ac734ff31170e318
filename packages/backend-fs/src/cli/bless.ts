/**
 * `engenho-fs bless`: saves a directory's probe results as a profile that later opens are checked
 * against.
 */

import { lstat, realpath } from "node:fs/promises";
import { basename, dirname, join, relative } from "node:path";
import { BackendError } from "@engenho/sdk";
import { syncDirectory, writeOutputFile } from "@engenho/sdk/internal";
import { admit, defaultDurability } from "../evidence/admission.ts";
import { encodeProfile, profileOf, readProfile } from "../evidence/platform-profile.ts";
import { fsError, unlessMissing } from "../fs-error.ts";
import { modesOf } from "../modes.ts";
import { otherOwnerOf } from "../ownership.ts";
import { isWindows } from "../windows.ts";
import type { Command, Request } from "./command.ts";
import { platformSections } from "./platform-sections.ts";
import { existingDirectory, probeRoot } from "./probe-root.ts";

/**
 * Fails if the filesystem is unsupported or the profile would be inside the root. Overwrites only
 * an existing profile, and only with `--force`.
 */
export const bless: Command = {
  name: "bless",
  summary: "save the directory's current filesystem properties as a profile",
  options: ["profile", "durability", "force"],
  needsProfile: true,
  async run(request: Request & { readonly profile: string }) {
    const { root, durability = defaultDurability, profile, force } = request;
    const { target, exists } = await targetOf(profile, root, force);
    const evidence = await probeRoot(root);
    const admission = admit(root, evidence, durability);
    const mode = profileMode(await existingDirectory(root));
    // If a file has appeared at the target in the meantime, it may not be a profile: do not replace
    // it.
    await writeProfile(target, encodeProfile(profileOf(evidence, admission)), {
      mode,
      replaces: exists,
    });
    return {
      status: 0,
      lines: {
        heading: root,
        sections: platformSections(evidence),
        verdict: { text: `saved a profile for durability ${durability}: ${profile}`, mark: "good" },
      },
      data: { root, durability, profile, evidence, admission },
    };
  },
};

/**
 * Validates the profile path. Returns the real path to write, following a symbolic link, and
 * whether it exists.
 */
async function targetOf(
  profile: string,
  root: string,
  force: boolean,
): Promise<{ readonly target: string; readonly exists: boolean }> {
  try {
    const directory = await unlessMissing(realpath(dirname(profile)));
    if (directory === undefined)
      throw new BackendError("not_found", `the directory ${dirname(profile)} does not exist`);
    const exists = (await unlessMissing(lstat(profile))) !== undefined;
    if (exists && !force) throw alreadyExists(profile);
    if (exists) await assertProfile(profile);
    const target = exists ? await realpath(profile) : join(directory, basename(profile));
    const fromRoot = relative(await existingDirectory(root), target);
    if (fromRoot === ".." || fromRoot.startsWith("../")) return { target, exists };
  } catch (error) {
    throw fsError(error, `write ${profile}`);
  }
  throw new BackendError(
    "conflict",
    `the profile ${profile} is inside ${root} and would move or be lost with it; choose a path outside the store`,
  );
}

/** `--force` replaces only profiles, so that a mistyped path cannot destroy another file. */
async function assertProfile(path: string): Promise<void> {
  try {
    await readProfile(path);
  } catch (error) {
    if (!BackendError.is(error, "profile_invalid")) throw error;
    const what = `${path} is not a valid profile, so --force does not replace it; remove it yourself or choose another path`;
    throw new BackendError("conflict", `${what} (${error.reason})`, { cause: error });
  }
}

/** The mode of the store's files, unless root writes a profile that another user must read. */
function profileMode(root: string): number {
  return otherOwnerOf(root) === undefined ? modesOf(root).file : 0o644;
}

async function writeProfile(
  path: string,
  text: string,
  options: { readonly mode: number; readonly replaces: boolean },
): Promise<void> {
  try {
    const isWritten = await writeOutputFile(path, text, options);
    if (!isWritten) throw alreadyExists(path);
    // Windows cannot fsync a directory.
    if (!isWindows) await syncDirectory(dirname(path));
  } catch (error) {
    throw fsError(error, `write ${path}`);
  }
}

function alreadyExists(path: string): BackendError {
  return new BackendError("conflict", `${path} already exists; use --force to replace it`);
}
