/**
 * `engenho-fs bless`: saves a directory's probe results as a profile that later opens are checked
 * against.
 */

import { lstat, realpath } from "node:fs/promises";
import { basename, dirname, join, relative } from "node:path";
import { BackendError } from "@engenho/sdk";
import { admit, defaultDurability } from "../evidence/admission.ts";
import { encodeProfile, profileOf, readProfile } from "../evidence/platform-profile.ts";
import { fsError, unlessMissing } from "../fs-error.ts";
import type { Command, Request } from "./command.ts";
import { platformSections } from "./platform-sections.ts";
import { existingDirectory, probeRoot } from "./probe-root.ts";
import { writeAtomically } from "./write-atomically.ts";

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
    // If a file has appeared at the target in the meantime, it may not be a profile: do not replace
    // it.
    await writeAtomically(target, encodeProfile(profileOf(evidence, admission)), exists);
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
    if (exists && !force)
      throw new BackendError("conflict", `${profile} already exists; use --force to replace it`);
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
