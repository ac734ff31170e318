/** `engenho-fs verify`: checks that a directory still matches its profile. */

import { readProfile } from "../evidence/platform-profile.ts";
import type { Command, ExitStatus, Request } from "./command.ts";
import { compareWithProfile } from "./compare-with-profile.ts";
import type { Lines } from "./layout-lines.ts";
import { probeRoot } from "./probe-root.ts";

/** Compares what is observed now with the profile. */
export const verify: Command = {
  name: "verify",
  summary: "check that the directory still matches a profile",
  options: ["profile"],
  needsProfile: true,
  async run({ root, profile }: Request & { readonly profile: string }) {
    const pinned = { path: profile, content: await readProfile(profile) };
    const { differences, untried, section } = compareWithProfile(pinned, await probeRoot(root));
    const { status, verdict } = summarize(profile, differences.length, untried.length);
    return {
      status,
      lines: { heading: root, sections: [section], verdict },
      data: { root, profile, matches: status === 0, differences, untried },
    };
  },
};

function summarize(
  profile: string,
  different: number,
  untried: number,
): { readonly status: ExitStatus; readonly verdict: Lines["verdict"] } {
  if (different > 0) {
    const text = `${different} ${different === 1 ? "property differs" : "properties differ"} from the profile ${profile}`;
    return { status: 1, verdict: { text, mark: "bad" } };
  }
  if (untried > 0) {
    const text = `no differences, but ${untried} could not be probed: the disk is full`;
    return { status: 2, verdict: { text, mark: "note" } };
  }
  return { status: 0, verdict: { text: "the directory matches the profile", mark: "good" } };
}
