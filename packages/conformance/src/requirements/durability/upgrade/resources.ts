/** DUR-031: the new version reads what the previous one has stored. */

import type { StoreBackend } from "@engenho/sdk";
import { assertResolves, warn } from "../../../checks/assertions.ts";
import { fixturesOf, type Manifest, nativeManifest } from "../../../checks/fixtures/fixtures.ts";
import { longestValue, sizeLimitOf } from "../../../checks/fixtures/large-manifests.ts";
import { weirdNames } from "../../../checks/fixtures/weird-names.ts";
import { type Command, commandsOf, withOptions } from "../../../checks/ways-to-open.ts";
import { isQuick } from "../../../stores/check-settings.ts";
import type { Context } from "../../../stores/context.ts";
import { errorLine } from "../../../subject/error-line.ts";
import { changeSome } from "./contents.ts";
import { assertContents, fillOldStore, type OldStore, upgradeRefusal } from "./old-store.ts";

/** More than the 1,000 items that many systems return in a page. */
const manyResources = 1_100;
/** With those, more than a result of 10,000 rows. */
const restoredResources = 10_000;
const fewResources = 12;
const largeBodyBytes = 1_200_000;

/** Covers every unusual resource, whose key may have another encoding in the new version. */
const changedResources = weirdNames.length + 20;

export async function upgradesKeepResources(context: Context): Promise<void> {
  const count = isQuick(context.size) ? manyResources / 4 : manyResources;
  if (count < manyResources) context.noteSize(`upgraded a store of only ${count} resources`);
  const restored = isQuick(context.size) ? 0 : restoredResources;
  for (const command of commandsOf(context.subject)) {
    const old = await fillOldStore(
      context,
      command === "apply"
        ? { count, restored, unusual: unusualManifests }
        : { count: fewResources },
    );
    await checkFirstOpen(context, old, command);
    await old.store.discard();
  }
}

async function checkFirstOpen(context: Context, old: OldStore, command: Command): Promise<void> {
  const { store, contents } = old;
  const open = `the first open after the upgrade${withOptions(context.subject, command)}`;
  const refusal = await upgradeRefusal(context, store, command);
  if (refusal !== undefined) {
    const when = `in the previous version, after ${open} was refused`;
    await assertResolves(store.reopenPrevious(), `opening the store ${when}`);
    await assertContents(store, contents, when);
    if (command === "apply")
      warn(
        "refusal",
        `the new version refuses the stores of the previous one, so its error must say how to migrate them: ${errorLine(refusal)}`,
      );
    return;
  }
  await assertContents(store, contents, `in ${open}`);
  // A version that migrates by a command may still read the old layout.
  if (command === "get" && (await upgradeRefusal(context, store, "apply")) !== undefined) return;
  if (command === "get") await assertContents(store, contents, `in the open that followed ${open}`);

  const count = Math.min(changedResources, contents.stored.length - 4);
  const changing = changeSome(store.backend, contents, { count, mark: "new" });
  const changed = await assertResolves(changing, "replacing and deleting migrated resources");
  await assertResolves(store.reopen(), "the second open after the upgrade");
  await assertContents(store, changed, "after an upgrade, writes and a reopen");
}

function unusualManifests(previous: StoreBackend): readonly Manifest[] {
  const fixtures = fixturesOf(previous);
  const inEachFormat = fixtures.formats.map((format, index) =>
    fixtures.manifest({ name: `format-${index}`, format }),
  );
  const limit = sizeLimitOf(previous, fixtures.ref("large"));
  const size = Math.min(largeBodyBytes, limit, previous.capabilities.assuredBodyBytes ?? limit);
  const value = "a".repeat(longestValue(previous, "large", size));
  const manifests = [
    fixtures.manifest({ name: "large", value }),
    fixtures.manifest({ name: "other-kind", kind: fixtures.otherKind }),
    ...inEachFormat,
  ];
  if (!fixtures.acceptsAnything("native")) return manifests;
  const refs = [
    ...weirdNames.map((name) => fixtures.ref(name)),
    ...["other", "_cluster", "a/b"].map((namespace) => fixtures.ref("a", namespace)),
    fixtures.ref("a", null, "Node"),
  ];
  // A migration that takes envelopes for text damages these bytes.
  const everyByte = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  return [...manifests, ...refs.map((ref) => nativeManifest(ref, everyByte))];
}
