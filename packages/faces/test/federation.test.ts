/** Routing policies and failure handling of federations. */

import { beforeEach, expect, test } from "vitest";
import { Face, faces, Federation, type RoutingPolicy } from "../src/index.ts";
import { failureOf, manifest, memory, upToBookmark } from "./support.ts";

let members: readonly Face[];

beforeEach(async () => {
  members = await Promise.all(
    Object.entries(faces).map(async ([name, declare]) =>
      new Face(declare(name), await memory(name)).start(),
    ),
  );
  return () => Promise.all(members.map((member) => member.close()));
});

const map = { team: 1, "team-a": 2, default: 3 };
const byNamespace = { policy: "namespace", map, defaultMember: 4 } as const;
const federate = (routing: RoutingPolicy) =>
  new Federation({ members, routing, defaultNamespace: "default" });

test.each([
  ["first", "team-a", 0],
  ["namespace", "team-a", 2],
  ["namespace", "team-b", 4],
  ["namespace", "constructor", 4],
  ["namespace", undefined, 3],
  ["namespace-prefix", "team-b", 1],
  ["namespace-prefix", "team-a-test", 2],
] as const)("%s routes %s to member %i", async (policy, namespace, member) => {
  const all = federate({ ...byNamespace, policy });
  const { ref } = await all.apply("json", manifest("Pod", "web", namespace));
  expect(members[member]?.resourceCount()).toBe(1);
  expect(await all.list("Pod", undefined, "json")).toMatchObject([{ ref, member }]);
  expect((await all.get(ref, "json")).ref).toEqual(ref);
  await all.delete(ref);
  const failure = await failureOf(all.get(ref, "json"));
  expect(failure.message).toContain(`[not_found] member ${member}: `);
});

test("invalid routing and unroutable resources are rejected", async () => {
  expect(() => new Federation({ members: [], routing: byNamespace })).toThrow("[empty_federation]");
  expect(() => federate({ ...byNamespace, defaultMember: 5 })).toThrow("[bad_member_index]");
  expect(() => federate({ ...byNamespace, map: { a: -1 } })).toThrow("[bad_member_index]");
  const applying = federate({ policy: "namespace", map }).apply("json", manifest("Node", "one"));
  expect((await failureOf(applying)).code).toBe("no_route");
});

test("a list includes direct writes to the members, in order", async () => {
  for (const [index, member] of members.entries())
    await member.apply("json", manifest("Pod", index < 2 ? "b" : "a", "shop"));
  const items = await federate({ policy: "first" }).list("Pod", "shop", "json");
  expect(items.map(({ ref, member }) => ref.name + member)).toEqual(["a2", "a3", "a4", "b0", "b1"]);
});

test("calls that need a stopped member fail, and a watch resumes after it restarts", async () => {
  const all = federate(byNamespace);
  const events = (await all.watch("Pod", undefined, "json"))[Symbol.asyncIterator]();
  await upToBookmark(events);
  await all.apply("json", manifest("Pod", "one", "team"));
  const { value: added } = await events.next();
  if (added?.type !== "added") throw new Error("the write was not watched");
  expect(added.resource.member).toBe(1);

  members[2]?.shutdown();
  expect((await failureOf(events.next())).message).toContain("[unavailable] member 2: systemd");
  expect((await failureOf(all.list("Pod", undefined, "json"))).reason).toContain("member 2");
  expect((await failureOf(all.watch("Pod", undefined, "json"))).reason).toContain("member 2");
  expect(members.map((member) => member.subscriberCount())).toEqual([0, 0, 0, 0, 0]);
  await all.apply("json", manifest("Pod", "two", "team"));
  expect(await all.list("Pod", "team", "json")).toHaveLength(2);

  members[2]?.start();
  await using resumed = await all.watch("Pod", undefined, "json", { since: added.cursor });
  expect(await upToBookmark(resumed[Symbol.asyncIterator]())).toEqual(["added two", "bookmark"]);
});
