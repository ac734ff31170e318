/** DUR-023: a store of an unknown layout version, opened in each way. */

import { assertRejects } from "../../checks/assertions.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import { commandsOf, reopenAs, withOptions } from "../../checks/ways-to-open.ts";
import type { Context } from "../../stores/context.ts";

export async function unknownLayoutsStayClosed(context: Context): Promise<void> {
  const { subject } = context;
  const store = await context.openAnother();
  await applyNamed(store.backend, "kept");
  await store.outdate();
  // The second round shows if a refused open has overwritten the version, or kept a lock.
  for (const time of ["", " a second time"]) {
    for (const command of commandsOf(subject)) {
      await assertRejects(
        reopenAs(subject, store, command),
        ["unsupported", "corrupt"],
        `opening a store of an unknown version${time}${withOptions(subject, command)}`,
      );
    }
  }
}
