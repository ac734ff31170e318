/** Tells two addresses of one store from a store and its copy, which have the same record too. */

import { randomUUID } from "node:crypto";
import type { Part } from "./part.ts";
import { stateOf } from "./record.ts";
import { refuse } from "./refusals.ts";

/** Runs a task while the part's record has a unique note. A store that shows it is the same one. */
export async function probing(
  part: Part,
  task: (isSameStore: (other: Part) => boolean) => Promise<void>,
): Promise<void> {
  const probe = `probe ${randomUUID()}`;
  const setNotes = (edited: (notes: readonly string[]) => readonly string[]): Promise<boolean> =>
    part.edit(part.changes, (record) => ({ ...record, notes: edited(record.notes) }));
  // The caller starts again if another process has changed the record.
  if (!(await setNotes((notes) => [...notes, probe]))) return;
  try {
    await task(({ record }) => record?.notes.includes(probe) === true);
  } finally {
    await setNotes((notes) => notes.filter((note) => note !== probe));
  }
}

/** @throws BackendError `conflict`, because a move between the two would delete the only copy. */
export async function refuseOneStoreTwice(parts: readonly Part[]): Promise<void> {
  const recorded = parts.filter(({ isShared, record }) => isShared && record !== undefined);
  for (const [index, part] of recorded.entries()) {
    const twins = recorded
      .slice(index + 1)
      .filter((one) => stateOf(one.record) === stateOf(part.record));
    for (const twin of twins) {
      await probing(part, async (isSameStore) => {
        await twin.read();
        if (isSameStore(twin))
          refuse(`${part.address} and ${twin.address} are one store: spell its address one way`);
      });
    }
  }
}
