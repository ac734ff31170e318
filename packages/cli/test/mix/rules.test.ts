/**
 * The mix's rules as a table of facts and decisions. Each row differs from one sound mix, in which
 * the store `secrets` has the Secrets and `rest` has everything else.
 */

import { referenceKey } from "@engenho/sdk";
import { expect, test } from "vitest";
import { type Decision, decide } from "../../src/mix/rules/decide.ts";
import type { Intent, MixFile, Original, Store } from "../../src/mix/rules/facts.ts";
import type { Layout, Membership } from "../../src/mix/rules/layout.ts";
import { argumentFor, type Problem } from "../../src/mix/rules/problems.ts";

const secret = { kind: "Secret", namespace: "shop", name: "login" };
const configMap = { kind: "ConfigMap", namespace: "shop", name: "settings" };

const part = (id: string) => ({ id, address: id, keys: [id], earlierKeys: [], hasRecord: true });

const layout: Layout = {
  mix: "mix",
  generation: 2,
  stamp: "now",
  replaces: [],
  parts: [part("rest"), part("secrets")],
  routes: [{ kinds: ["Secret"], part: "secrets" }, { part: "rest" }],
  writer: "this file",
  isAdopted: false,
  earlierRoutes: [],
  formerAddresses: [],
  unfinished: null,
};
const earlier = { generation: 1, stamp: "earlier" };
const otherMix = { mix: "other", parts: [part("theirs")], routes: [{ part: "theirs" }] };

function recordOf(id: string, changes: Partial<Layout> = {}): { memberships: Membership[] } {
  return { memberships: [{ part: id, layout: { ...layout, ...changes } }] };
}

/** A shared store without a record, unless `changes` says otherwise. */
function store(address: string, changes: Partial<Store> = {}): Store {
  const { holds = [], memberships = [] } = changes;
  return {
    address,
    key: address,
    aliases: [],
    exists: true,
    isShared: true,
    isEmpty: holds.length === 0,
    keeps: "records",
    hasDamagedRecord: false,
    memberships,
    notes: memberships.length > 0 ? ["file text"] : [],
    holds,
    hasMisplaced: false,
    ...changes,
  };
}

const rest = (changes?: Partial<Store>) =>
  store("rest", { ...recordOf("rest"), holds: [configMap], ...changes });
const secrets = (changes?: Partial<Store>) =>
  store("secrets", { ...recordOf("secrets"), holds: [secret], ...changes });
const copy = secrets({ address: "copy", key: "copy" });
const bothWith = (changes: Partial<Layout>) => [
  rest(recordOf("rest", changes)),
  secrets(recordOf("secrets", changes)),
];

const secretsIn = (address: string) => [{ kinds: ["Secret"], store: address }, { store: "rest" }];
const podsIn = (address: string) => [{ kinds: ["Pod"], store: address }, ...secretsIn("secrets")];

interface Row {
  readonly when: string;
  readonly file?: Partial<MixFile>;
  readonly stores?: readonly Store[];
  /** What is at the recorded location of `secrets`. */
  readonly original?: Original;
  readonly conflicts?: readonly string[];
  readonly intent?: Partial<Intent>;
}

function decisionFor(row: Row, intent: Partial<Intent>): Decision {
  const file: MixFile = {
    routes: secretsIn("secrets"),
    retired: [],
    misplaced: "refuse",
    digest: "text",
    writer: "this file",
    ...row.file,
  };
  const facts = {
    file,
    stores: row.stores ?? [rest(), secrets()],
    conflicts: new Set(row.conflicts),
    originals: new Map(row.original === undefined ? [] : [["secrets", row.original]]),
  };
  return decide(facts, { action: "write", mayMove: true, nonce: "new", ...row.intent, ...intent });
}

interface Refusal extends Row {
  readonly reader: Decision["answer"];
  /** The argument of `engenho forget` that goes on anyway. */
  readonly forget: string | undefined;
  /** Whether `restore --replace` goes on anyway. */
  readonly restores: boolean;
}

const refusals: Record<Problem["code"], Refusal> = {
  missing: {
    when: "a part has been emptied",
    stores: [rest(), store("secrets")],
    reader: "refuse",
    forget: "secrets",
    restores: true,
  },
  old: {
    when: "a part has not seen the last change",
    stores: [rest(), secrets(recordOf("secrets", earlier))],
    reader: "refuse",
    forget: "secrets",
    restores: true,
  },
  copy: {
    when: "the file names a copy of a part, whose original has other content",
    file: { routes: secretsIn("copy") },
    stores: [rest(), copy],
    original: { store: secrets(), differs: true },
    reader: "open",
    forget: "secrets",
    restores: true,
  },
  foreign: {
    when: "a file that has not made the last change names an equal copy of a part",
    file: { routes: secretsIn("copy"), writer: "a rehearsal" },
    stores: [rest(), copy],
    original: { store: secrets(), differs: false },
    reader: "open",
    forget: "secrets",
    restores: false,
  },
  taken: {
    when: "a new store is a part of another mix",
    file: { routes: podsIn("new") },
    stores: [rest(), secrets(), store("new", recordOf("theirs", otherMix))],
    reader: "refuse",
    forget: "new",
    restores: false,
  },
  twin: {
    when: "a new store is a current copy of a part that the file also names",
    file: { routes: podsIn("new") },
    stores: [rest(), secrets(), store("new", recordOf("secrets"))],
    reader: "refuse",
    forget: "new",
    restores: false,
  },
  former: {
    when: "a new store is an old copy of a part that the file also names",
    file: { routes: podsIn("new") },
    stores: [rest(), secrets(), store("new", recordOf("secrets", earlier))],
    reader: "refuse",
    forget: "new",
    restores: false,
  },
  unknown: {
    when: "a new store has no record, and has resources of other routes",
    file: { routes: podsIn("new"), misplaced: "move" },
    stores: [rest(), secrets(), store("new", { holds: [configMap], hasMisplaced: true })],
    reader: "refuse",
    forget: "new",
    restores: false,
  },
  shared: {
    when: "resources would leave a part that a second mix has always used too",
    file: { misplaced: "move" },
    stores: [
      rest(),
      secrets({
        memberships: [
          ...recordOf("theirs", otherMix).memberships,
          ...recordOf("secrets").memberships,
        ],
        holds: [{ ...configMap, name: "theirs" }],
        hasMisplaced: true,
      }),
    ],
    reader: "refuse",
    forget: "secrets",
    restores: false,
  },
  stale: {
    when: "the wrong part has a second version of a resource",
    file: { misplaced: "move" },
    stores: [rest({ holds: [secret], hasMisplaced: true }), secrets()],
    conflicts: [referenceKey(secret)],
    reader: "refuse",
    forget: undefined,
    restores: true,
  },
  outdated: {
    when: "a replica restarts with a file whose routes another file has replaced",
    file: { routes: podsIn("secrets"), writer: "a replica" },
    reader: "open",
    forget: "--routes",
    restores: false,
  },
  rerouted: {
    when: "another process has changed the routes since this one opened the mix",
    file: { routes: podsIn("secrets") },
    intent: { knownStamp: "earlier" },
    reader: "refuse",
    forget: undefined,
    restores: false,
  },
  misplaced: {
    when: "a resource is in the wrong part, and the file does not ask for a move",
    stores: [rest({ holds: [secret], hasMisplaced: true }), secrets({ holds: [] })],
    reader: "refuse",
    forget: undefined,
    restores: false,
  },
  unmoved: {
    when: "the file asks for a move, but the command may not run one",
    file: { misplaced: "move" },
    stores: [rest({ holds: [secret], hasMisplaced: true }), secrets({ holds: [] })],
    intent: { mayMove: false },
    reader: "refuse",
    forget: undefined,
    restores: false,
  },
  restoring: {
    when: "a restore has stopped before its end",
    stores: bothWith({ unfinished: "restore" }),
    intent: { idleStamp: "now" },
    reader: "refuse",
    forget: "--restore",
    restores: true,
  },
};

const refusalRows = Object.entries(refusals).map(([code, row]) => ({ ...row, code }));

test.for(refusalRows)("$code: $when", (row) => {
  const { answer, problems, steps } = decisionFor(row, {});
  expect({ answer, steps }).toEqual({ answer: "refuse", steps: [] });
  expect(problems.map(({ code }) => code)).toEqual([row.code]);
  expect(problems.map(argumentFor)).toEqual([row.forget]);
  expect(decisionFor(row, { action: "read" })).toMatchObject({ answer: row.reader, steps: [] });
  expect(decisionFor(row, { action: "restore" }).answer).toBe(row.restores ? "open" : "refuse");
  const forget = [row.forget ?? "rest"];
  expect(decisionFor(row, { forget }).answer).toBe(row.forget === undefined ? "refuse" : "open");
});

interface Opening extends Row {
  readonly answer?: Decision["answer"];
  /** The stores whose records a writer updates. */
  readonly writes: readonly string[];
  readonly moves?: boolean;
}

const openings: readonly Opening[] = [
  { when: "nothing has changed", writes: [] },
  {
    when: "there are no records",
    stores: [store("rest"), store("secrets")],
    writes: ["rest", "secrets"],
  },
  {
    when: "a copy equals its original, which becomes an old copy",
    file: { routes: secretsIn("copy") },
    stores: [rest(), copy],
    original: { store: secrets(), differs: false },
    writes: ["copy", "rest", "secrets"],
  },
  {
    when: "a copy's original cannot be reached",
    file: { routes: secretsIn("copy") },
    stores: [rest(), copy],
    original: "unreachable",
    writes: ["copy", "rest"],
  },
  {
    when: "a copy is beside a directory, which may itself be a copy on another host",
    file: { routes: secretsIn("copy") },
    stores: [rest({ isShared: false }), copy],
    original: { store: secrets(), differs: false },
    writes: ["copy", "rest"],
  },
  {
    when: "a part's address has another spelling",
    file: { routes: secretsIn("alias") },
    stores: [rest(), secrets({ address: "alias", key: "alias", aliases: ["secrets"] })],
    writes: ["alias", "rest"],
  },
  {
    when: "the routes of a shared mix are new, so that another server may have to move",
    file: { routes: podsIn("secrets"), digest: "edited", writer: "a replica" },
    writes: ["rest", "secrets"],
    moves: true,
  },
  {
    when: "a resource is in the wrong part, and the file asks for a move",
    file: { misplaced: "move" },
    stores: [rest({ holds: [secret], hasMisplaced: true }), secrets({ holds: [] })],
    writes: ["rest", "secrets"],
    moves: true,
  },
  {
    when: "another process is moving",
    stores: bothWith({ unfinished: "move" }),
    answer: "wait",
    writes: [],
  },
  {
    when: "another process's move has stalled",
    stores: bothWith({ unfinished: "move" }),
    intent: { idleStamp: "now" },
    writes: ["rest", "secrets"],
    moves: true,
  },
];

test.for(openings)("no problem: $when", (row) => {
  const { answer, problems, steps } = decisionFor(row, {});
  expect({ answer, problems }).toEqual({ answer: row.answer ?? "open", problems: [] });
  const written = steps.flatMap((step) => (step.do === "write" ? step.store.address : []));
  expect(new Set(written)).toEqual(new Set(row.writes));
  expect(steps.some((step) => step.do === "move")).toBe(row.moves ?? false);
  expect(decisionFor(row, { action: "read" }).steps).toEqual([]);
});
