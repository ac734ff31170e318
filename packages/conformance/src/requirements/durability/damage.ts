/** DUR: stores in which a resource cannot be read. */

import { assertEqual, assertResolves } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { apply, damage, fill, scriptedWith } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { assertGetCorrupt, assertReadsCorrupt, openDamaged } from "./damaged-store.ts";
import { durabilityMust, durabilityRequirement } from "./must.ts";

export const durabilityDamageRequirements: readonly Requirement[] = [
  durabilityMust({
    id: "DUR-012",
    title:
      "A store in which a resource cannot be read opens, and `get`, `apply` and `delete` of every other resource work.",
    why: "One bad sector must not take a thousand resources with it.",
    fix: "Collect what cannot be read while loading, as `damaged` of a Driver's `load`, and go on.",
    check: scriptedWith("damage", fill, damage("apply")),
  }),
  durabilityMust({
    id: "DUR-013",
    title:
      "`get` of a resource that cannot be read is `corrupt`, with its reference; it is never `not_found`.",
    why: "A controller that is told `not_found` creates the resource anew, over what could still have been rescued.",
    fix: "Answer `not_found` for what is not there only; every other trouble of reading is `corrupt`, with the reference.",
    check: async (context) => assertGetCorrupt(await openDamaged(context)),
  }),
  durabilityMust({
    id: "DUR-014",
    title:
      "A list, a watch and a snapshot that would include a resource that cannot be read are `corrupt` and name it; none of them leaves it out.",
    why: "Whoever compares a list with what should be there deletes what the list has left out; a backup without it is none.",
    fix: "Refuse the whole list, and say in the message which entry it is: its name, its path, its key.",
    check: async (context) => assertReadsCorrupt(await openDamaged(context)),
  }),
  durabilityRequirement({
    level: "SHOULD",
    id: "DUR-015",
    title:
      "Lists and watches of another kind or another namespace than that of a resource that cannot be read work.",
    why: "The fewer verbs one damaged resource takes away, the longer the rest goes on.",
    fix: "Learn kind and namespace from the place (the path, the key), and say in `known` what the place tells.",
    check: readsElsewhereWork,
  }),
  durabilityMust({
    id: "DUR-016",
    title:
      "`diagnostics` counts a resource that cannot be read as damaged; `resourceCount` counts those that can.",
    why: "An operator learns of damage from the numbers before a client stumbles over it.",
    fix: "Count what `load` could not read apart from what it could.",
    check: scriptedWith("damage", apply, damage("apply")),
  }),
];

async function readsElsewhereWork(context: CheckContext): Promise<void> {
  const { backend, elsewhere } = await openDamaged(context);
  for (const { ref, format } of elsewhere) {
    const what = "of another kind or namespace than that of a damaged resource";
    const { items } = await assertResolves(
      backend.list(ref.kind, ref.namespace, format),
      `list ${what}`,
    );
    assertEqual(items.length, 1, `items in a list ${what}`);
    if (!context.capabilities.verbs.includes("watch")) continue;
    const watch = await assertResolves(
      backend.watch(ref.kind, ref.namespace, format),
      `watch ${what}`,
    );
    await watch.close();
  }
}
