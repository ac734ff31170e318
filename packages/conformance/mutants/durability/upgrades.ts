/** Bugs in the migration from a backend's last release. */

import type { Subject } from "@engenho/conformance";
import { BackendError } from "@engenho/sdk";
import type { Mutant, Reached } from "../mutant.ts";
import { remoteSubject } from "../subjects/remote/subject.ts";
import { twoLayouts } from "../subjects/two-layouts.ts";

/** Each of these first checks that a plain upgrade keeps the resources. */
const laterChecks = ["DUR-032", "DUR-033", "DUR-034", "DUR-036", "DUR-037", "DUR-038"];

export const upgradeMutants: readonly Mutant[] = [
  {
    id: "upgrade-forgets-migration",
    title: "has a new layout, and no migration",
    breaks: ["DUR-031"],
    mayFail: laterChecks,
    says: /first open after the upgrade: all \d+ resources are missing/,
    make: twoLayouts("forgets-migration"),
  },
  {
    id: "upgrade-migrates-one-page",
    title: "migrates only the first page of its entries",
    breaks: ["DUR-031"],
    says: /first open after the upgrade: \d+ of \d+ resources are missing/,
    make: twoLayouts("migrates-one-page"),
  },
  {
    id: "upgrade-lowers-names",
    title: "migrates names into keys that ignore case",
    breaks: ["DUR-031"],
    says: /first open after the upgrade/,
    make: twoLayouts("lowers-names"),
  },
  {
    id: "upgrade-cuts-large-bodies",
    title: "migrates envelopes into a column that is too small",
    breaks: ["DUR-031"],
    says: /first open after the upgrade.*large/,
    make: twoLayouts("cuts-large-bodies"),
  },
  {
    id: "upgrade-takes-envelopes-for-text",
    title: "changes the line endings of envelopes in its migration",
    breaks: ["DUR-031"],
    says: /first open after the upgrade/,
    make: twoLayouts("takes-envelopes-for-text"),
  },
  {
    id: "upgrade-migrates-again",
    title: "repeats its migration in every open, over newer writes",
    breaks: ["DUR-031"],
    mayFail: ["DUR-034", "DUR-037"],
    says: /after an upgrade, writes and a reopen/,
    make: twoLayouts("migrates-again"),
  },
  {
    id: "upgrade-refuses-after-removing",
    title: "removes the old layout's data, and then refuses the store",
    breaks: ["DUR-031"],
    says: /in the previous version, after .* was refused: all \d+ resources are missing/,
    make: twoLayouts("refuses-after-removing"),
  },
  {
    id: "upgrade-recounts-revisions",
    title: "continues from the highest revision of the entries that it has migrated",
    breaks: ["DUR-032"],
    says: /which the previous version had issued/,
    make: twoLayouts("recounts-revisions"),
  },
  {
    id: "upgrade-records-version-first",
    title: "records the new layout version before it has migrated",
    breaks: ["DUR-033"],
    mayFail: ["DUR-038"],
    says: /killed just after .*version: all \d+ resources are missing/,
    make: twoLayouts("records-version-first"),
  },
  {
    id: "upgrade-removes-old-file-first",
    title: "removes its old file before the new one is complete",
    breaks: ["DUR-033"],
    mayFail: ["DUR-038"],
    says: /killed just after \S+ was removed: all \d+ resources are missing/,
    make: twoLayouts("removes-old-file-first"),
  },
  {
    id: "upgrade-hides-version",
    title: "records its layout version where the previous release does not look",
    breaks: ["DUR-034"],
    says: /the previous version does not refuse the store/,
    make: twoLayouts("hides-version"),
  },
  {
    id: "upgrade-leaves-old-writers",
    title:
      "copies a shared store, and lets open handles of the previous release write to the original",
    breaks: ["DUR-035"],
    says: /was open during the upgrade: 1 of 5 resources are missing/,
    make: copiesSharedStore,
  },
  {
    id: "upgrade-migrates-one-large-page",
    title: "migrates only the first 10,000 entries",
    breaks: ["DUR-031"],
    says: /first open after the upgrade: \d+ of 11\d{3} resources are missing/,
    make: twoLayouts("migrates-one-large-page"),
  },
  {
    id: "upgrade-resumes-old-copy",
    title:
      "keeps the copy of an interrupted migration, although the previous release has written since",
    breaks: ["DUR-033"],
    says: /the previous version then wrote, and the store was upgraded again/,
    make: twoLayouts("resumes-old-copy"),
  },
  {
    id: "upgrade-ignores-failed-copy",
    title: "removes its old file although a full disk has refused the new one",
    breaks: ["DUR-038"],
    says: /as on a full disk, and then with room: all \d+ resources are missing/,
    make: twoLayouts("ignores-failed-copy"),
  },
  {
    id: "upgrade-changes-lock",
    title: "takes another lock than its previous release",
    breaks: ["DUR-036"],
    says: /both versions then wrote to it: take the previous version's lock too/,
    make: twoLayouts("changes-lock"),
  },
  {
    id: "upgrade-migrates-before-lock",
    title: "migrates a store that its previous release still holds",
    breaks: ["DUR-036"],
    mayFail: ["DUR-037", "CORE-017"],
    says: /^take the lock before you migrate: .* 1 of 4 resources are missing/,
    make: twoLayouts("migrates-before-lock"),
  },
  {
    id: "upgrade-decides-before-lock",
    title:
      "finds the old layout, takes the lock, and migrates although another process has done so",
    breaks: ["DUR-037"],
    says: /^read the layout version and migrate under one lock: .* resources are missing/,
    make: twoLayouts("reads-before-lock"),
  },
];

function copiesSharedStore(reached: Reached): Subject {
  const first = remoteSubject();
  const second = remoteSubject();
  const layouts = new Map<string, 1 | 2>();
  const open: Subject["open"] = async (context) => {
    const backend = await second.open(context);
    if (layouts.get(context.directory) === 1) {
      reached();
      await using old = await first.open(context);
      await backend.restore(await old.snapshot());
    }
    layouts.set(context.directory, 2);
    return backend;
  };
  const openPrevious: Subject["open"] = async (context) => {
    if (layouts.get(context.directory) === 2)
      throw new BackendError("unsupported", "the store has a newer layout");
    layouts.set(context.directory, 1);
    return await first.open(context);
  };
  return { ...second, open, reopen: open, openPrevious };
}
