/** A load depends on the commits that it has seen after its head. */

import { type Driver, type Revision, withPolling } from "@engenho/sdk";
import { expect, test } from "vitest";
import { withLaterCommits } from "../../src/backend/polling/later-commits.ts";
import { body, ref } from "./support.ts";

test("a handle's own write that skips such a commit shows the rollback", async () => {
  const head = { position: 10n, commitId: "head" };
  const lost = { position: 20n, commitId: "lost" };
  const own = { position: 30n, commitId: "own" };
  const inner: Driver = {
    load: async () => withLaterCommits({ ...head, entries: [] }, [lost]),
    put: async () => ({ ...own, previous: head.position, previousCommitId: head.commitId }),
    remove: async () => {},
    close: async () => {},
  };
  const driver = withPolling(inner, { latest: async () => own, readAfter: async () => [] });
  const { signal } = new AbortController();
  await driver.load();
  const entry = { ref: ref("a"), envelope: body("a"), revision: "30-own" as Revision };
  await driver.put(entry, "absent", signal);
  const events = await driver.changes?.(head.position, signal);
  const first = await events?.[Symbol.asyncIterator]().next();
  expect(first?.value).toMatchObject({ type: "gap", isOtherHistory: true });
});
