/** EXT-023: what a shared store needs to survive a rollback, tested without causing one. */

import { assert, show } from "../../checks/assertions.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import type { Context } from "../../stores/context.ts";
import type { DriverCall, Reply } from "../../stores/driver-calls/driver-call.ts";
import { currentScope } from "../../stores/leaks/requirement-scope.ts";

export async function historiesDiffer(context: Context): Promise<void> {
  const fixtures = fixturesOf(context.backend);
  const writer = await context.openAgain();
  for (const name of ["forked", "second", "third"]) await applyNamed(writer, name);
  await writer.delete(fixtures.ref("third"));
  // The first handle now reads those writes from the log.
  await context.backend.list(fixtures.kind, "default", fixtures.format);
  assertCommitIds(currentScope()?.history?.position.store?.driverCalls.calls ?? []);

  const revisions: string[] = [];
  for (const [index, backend] of [await context.crash(), writer].entries()) {
    const { format, body } = fixtures.manifest({ name: "forked", value: index + 1 });
    revisions.push((await backend.apply(format, body)).revision);
  }
  assert(
    revisions[0] !== revisions[1],
    `a store and its copy both gave the revision ${show(revisions[0])} to different bodies: put a random commit id into each revision`,
  );
}

/** The ids form a chain, and a rollback passes unseen wherever a link is missing. */
function assertCommitIds(calls: readonly DriverCall[]): void {
  const records = calls.flatMap(({ method, events = [] }) =>
    method === "readAfter" ? events : [],
  );
  const writes = calls.flatMap(({ written, reply }) => (written && reply?.position ? reply : []));
  const [first] = records;
  const hasIds = [...records, ...writes].some(({ commitId }) => commitId !== undefined);
  if (first === undefined || !hasIds) return;

  const hasPredecessor = ({ position = 0n }: Reply): boolean => position > first.position;
  assertEachHas("commitId", records, "a record of `readAfter`");
  assertEachHas("previousCommitId", records.filter(hasPredecessor), "a record of `readAfter`");
  assertEachHas("commitId", writes, "the result of a write");
  // The SDK reads a write without `previous` back, and takes this id from its record.
  const unread = writes.filter(({ previous }) => previous !== undefined);
  assertEachHas("previousCommitId", unread.filter(hasPredecessor), "the result of a write");
}

function assertEachHas(id: keyof Reply, replies: readonly Reply[], what: string): void {
  assert(
    replies.every((reply) => reply[id] !== undefined),
    `the log has commit ids, but ${what} has no \`${id}\``,
  );
}
