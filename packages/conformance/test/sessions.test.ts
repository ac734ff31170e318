/** What read-your-writes allows and forbids. */

import { expect, test } from "vitest";
import { checkLinearizability } from "../src/checks/linearizability/check-linearizability.ts";
import { relaxReads, findStaleRead } from "../src/checks/sessions.ts";
import {
  apply,
  created,
  deleted,
  did,
  found,
  get,
  notFound,
  remove,
  replaced,
} from "./support/linearizability/history.ts";

const writes = [did(0, 1, 2, apply("1"), created("r1")), did(0, 3, 4, apply("2"), replaced("r2"))];

test("another client may lag, as long as it moves forward", () => {
  const history = [
    ...writes,
    did(1, 5, 6, get, notFound),
    did(1, 7, 8, get, found("1", "r1")),
    did(1, 9, 10, get, found("2", "r2")),
  ];
  expect(checkLinearizability(history).verdict).toBe("illegal");
  expect(findStaleRead(history)).toBeUndefined();
  expect(checkLinearizability(relaxReads(history)).verdict).toBe("ok");
});

test("a client sees its own writes, or newer ones", () => {
  const stale = [...writes, did(0, 5, 6, get, found("1", "r1"))];
  expect(findStaleRead(stale)).toEqual(stale.slice(1));
  const gone = [...writes, did(0, 5, 6, get, notFound)];
  expect(checkLinearizability(relaxReads(gone)).verdict).toBe("illegal");
  const removed = [...writes, did(1, 4.5, 5, remove, deleted), did(0, 6, 7, get, notFound)];
  expect(checkLinearizability(relaxReads(removed)).verdict).toBe("ok");
});

test("a client never reads a version older than one that it has seen", () => {
  const seen = [did(1, 5, 6, get, found("2", "r2")), did(1, 7, 8, get, found("1", "r1"))];
  expect(findStaleRead([...writes, ...seen])).toEqual(seen);
  const again = [
    did(0, 1, 9, apply("1"), created("r1")),
    did(2, 1, 9, apply("2"), replaced("r2")),
    did(1, 3, 4, get, found("1", "r1")),
    did(1, 5, 6, get, found("2", "r2")),
    did(1, 7, 8, get, found("1", "r1")),
  ];
  expect(findStaleRead(again)).toEqual(again.slice(3));
});

test("the results of writes must still be linearizable", () => {
  const lost = [...writes, did(1, 5, 6, apply("3", "r1"), replaced("r3"))];
  expect(checkLinearizability(relaxReads(lost)).verdict).toBe("illegal");
});
