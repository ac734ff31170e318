/** Explicit example histories, linearizable and not. */

import type { Operation } from "../../../src/checks/linearizability/operation.ts";
import {
  apply,
  conflict,
  created,
  deleted,
  did,
  found,
  get,
  notFound,
  refused,
  remove,
  removeOver,
  replaced,
  unchanged,
  unknown,
} from "./history.ts";

/** A history's description and operations. */
type Histories = readonly (readonly [what: string, ...Operation[]])[];

/** Linearizable histories. */
export const legalHistories: Histories = [
  ["nothing at all"],
  [
    "one client with every kind of result",
    did(0, 1, 2, get, notFound),
    did(0, 3, 4, remove, notFound),
    did(0, 5, 6, apply("1", "r9"), conflict),
    did(0, 7, 8, apply("1"), created("r1")),
    did(0, 9, 10, apply("1"), unchanged("r1")),
    did(0, 11, 12, apply("2", "absent"), conflict),
    did(0, 13, 14, apply("2", "r1"), replaced("r2")),
    did(0, 15, 16, removeOver("r1"), conflict),
    did(0, 17, 18, get, found("2", "r2")),
    did(0, 19, 20, removeOver("r2"), deleted),
    did(0, 21, 22, removeOver("r2"), notFound),
    did(0, 23, 24, apply("2"), created("r3")),
  ],
  [
    "a read during a write sees the old or the new value",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 8, apply("2"), replaced("r2")),
    did(1, 4, 5, get, found("1", "r1")),
    did(1, 6, 7, get, found("2", "r2")),
  ],
  [
    "a read that began before the write it sees",
    did(0, 1, 4, get, found("1", "r1")),
    did(1, 2, 3, apply("1"), created("r1")),
  ],
  [
    "concurrent writes take effect in either order",
    did(0, 1, 6, apply("1"), replaced("r1")),
    did(1, 2, 5, apply("2"), created("r2")),
    did(2, 7, 8, get, found("1", "r1")),
  ],
  [
    "an unknown write that appears late",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, Infinity, apply("2"), unknown),
    did(0, 5, 6, get, found("1", "r1")),
    did(1, 7, 8, get, found("2", "r2")),
    did(1, 9, 10, apply("3", "r2"), replaced("r3")),
  ],
  [
    "an unknown write that never appears",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, Infinity, apply("2"), unknown),
    did(0, 5, 6, get, found("1", "r1")),
  ],
  [
    "an unknown delete that appears late",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, Infinity, remove, unknown),
    did(1, 5, 6, apply("1"), unchanged("r1")),
    did(1, 7, 8, apply("1"), created("r2")),
  ],
  [
    "an unknown write that only a conflict reveals",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, Infinity, apply("2"), unknown),
    did(1, 5, 6, apply("3", "r1"), conflict),
  ],
  [
    "a conflict with the revision that an unknown write later got",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 4, apply("3", "r2"), conflict),
    did(0, 5, Infinity, apply("2"), unknown),
    did(1, 7, 8, get, found("2", "r2")),
  ],
  [
    "a read that shows no revision",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, Infinity, apply("2"), unknown),
    did(1, 5, 6, get, found("2")),
    did(1, 7, 8, get, found("2", "r2")),
  ],
  ["a refused write", did(0, 1, 2, apply("1"), refused), did(0, 3, 4, get, notFound)],
  ["a read that failed", did(0, 1, Infinity, get, unknown), did(0, 3, 4, get, notFound)],
];

/** Histories that are not linearizable. */
export const illegalHistories: Histories = [
  [
    "a stale read",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 4, apply("2"), replaced("r2")),
    did(1, 5, 6, get, found("1", "r1")),
  ],
  [
    "a lost update",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 6, apply("2", "r1"), replaced("r2")),
    did(1, 4, 5, apply("3", "r1"), replaced("r3")),
  ],
  [
    "a value that no client wrote",
    did(0, 1, 2, apply("1"), created("r1")),
    did(1, 3, 4, get, found("2", "r2")),
  ],
  [
    "a body with another write's revision",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 4, apply("2"), replaced("r2")),
    did(1, 5, 6, get, found("1", "r2")),
  ],
  [
    "a delete that is undone",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 4, remove, deleted),
    did(1, 5, 6, get, found("1", "r1")),
  ],
  [
    "two deletes that both found it",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 5, remove, deleted),
    did(1, 4, 6, remove, deleted),
  ],
  [
    "two creates that both win",
    did(0, 1, 3, apply("1", "absent"), created("r1")),
    did(1, 2, 4, apply("2", "absent"), created("r2")),
  ],
  [
    "a reused revision",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 4, remove, deleted),
    did(0, 5, 6, apply("1"), created("r1")),
  ],
  [
    "two clients that read two writes in different orders",
    did(0, 1, 12, apply("1"), created("r1")),
    did(1, 2, 13, apply("2"), replaced("r2")),
    did(2, 3, 4, get, found("1", "r1")),
    did(3, 5, 6, get, found("2", "r2")),
    did(2, 7, 8, get, found("1", "r1")),
  ],
  [
    "the new value and then the old one, while the write is in flight",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 8, apply("2"), replaced("r2")),
    did(1, 4, 5, get, found("2", "r2")),
    did(2, 6, 7, get, found("1", "r1")),
  ],
  [
    "an identical apply that replaced",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 4, apply("1"), replaced("r2")),
  ],
  [
    "an unknown write that appears, goes and comes back",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, Infinity, apply("2"), unknown),
    did(1, 5, 6, get, found("2", "r2")),
    did(1, 7, 8, apply("3"), replaced("r3")),
    did(1, 9, 10, get, found("2", "r2")),
  ],
  [
    "an unknown write that has two revisions",
    did(0, 1, Infinity, apply("1"), unknown),
    did(1, 3, 4, get, found("1", "r1")),
    did(1, 5, 6, get, found("1", "r2")),
  ],
  [
    "an unknown write that appears after its deadline",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 6, apply("2"), unknown),
    did(1, 7, 8, get, found("1", "r1")),
    did(1, 9, 10, get, found("2", "r2")),
  ],
  [
    "a refused write that appears",
    did(0, 1, 2, apply("1"), refused),
    did(1, 3, 4, get, found("1", "r1")),
  ],
  [
    "a conflict with the current revision",
    did(0, 1, 2, apply("1"), created("r1")),
    did(0, 3, 4, apply("2", "r1"), conflict),
  ],
  ["an answer of another verb", did(0, 1, 2, get, created("r1"))],
];
