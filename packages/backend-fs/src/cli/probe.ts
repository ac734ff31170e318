/** `engenho-fs probe`: reports what a directory's filesystem supports. */

import { admissionOf, obstacles, defaultDurability } from "../evidence/admission.ts";
import type { Command } from "./command.ts";
import { platformSections } from "./platform-sections.ts";
import { probeRoot } from "./probe-root.ts";

/** Succeeds if the directory supports a store with the requested durability. */
export const probe: Command = {
  name: "probe",
  summary: "show what the filesystem supports and which durability it can provide",
  options: ["durability"],
  needsProfile: false,
  async run({ root, durability = defaultDurability }) {
    const evidence = await probeRoot(root);
    const found = obstacles(evidence.storePath, durability);
    const admission = found.length === 0 ? admissionOf(evidence.storePath, durability) : null;
    const isAdmitted = admission !== null;
    return {
      status: isAdmitted ? 0 : 1,
      lines: {
        heading: root,
        sections: platformSections(evidence),
        verdict: isAdmitted
          ? { text: `this directory supports durability ${durability}`, mark: "good" }
          : { text: `this directory does not support durability ${durability}`, mark: "bad" },
      },
      data: { root, durability, evidence, admission, obstacles: found },
    };
  },
};
