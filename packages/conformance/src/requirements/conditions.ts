/** The conditions that several requirements share. */

import type { Capabilities, ResourceFormat } from "@engenho/sdk";
import { Fixtures } from "../checks/fixtures/fixtures.ts";
import { restores, snapshots } from "../checks/fixtures/snapshot-capabilities.ts";
import { pluginAccessOf } from "../subject/plugin-access.ts";
import { sourceOf } from "../subject/subject-source.ts";
import { allOf, anyOf, type Condition, condition, hookCondition } from "./applicability.ts";

/** The capability has this value. */
export function declares<Name extends keyof Capabilities>(
  name: Name,
  value: Capabilities[Name] & (string | boolean),
): Condition {
  return condition(`\`${name}\` is \`${value}\``, (capabilities) => capabilities[name] === value);
}

/** The backend declares this verb. */
export function hasVerb(verb: Capabilities["verbs"][number]): Condition {
  return condition(`\`verbs\` has \`${verb}\``, ({ verbs }) => verbs.includes(verb));
}

/** The subject has this hook. */
export function hasHook(
  hook:
    | "reopen"
    | "openExisting"
    | "crash"
    | "fail"
    | "outside"
    | "endpoint"
    | "compact"
    | "restart",
): Condition {
  return hookCondition(
    hook,
    `the subject has \`${hook}\``,
    (_, subject) => subject[hook] !== undefined,
  );
}

export const comesFromPlugin: Condition = condition(
  "the subject's `open` comes from a plugin",
  (_, subject) => pluginAccessOf(subject) !== undefined,
);

/** A child process can load the subject. */
export const hasSource: Condition = condition(
  "the command runs the subject or it has `module`",
  (_, subject) => sourceOf(subject) !== undefined,
);

/** The suite can break the connections of a handle. */
export const canDisconnect: Condition = hookCondition(
  "endpoint",
  "the subject has `endpoint` or `disconnect`",
  (_, { endpoint, disconnect }) => endpoint !== undefined || disconnect !== undefined,
);

export const isDurable: Condition = condition(
  "`durability` is not `none`",
  ({ durability }) => durability !== "none",
);

/** Another handle can show what the system holds, which the first handle's cache may hide. */
export const outlivesHandle: Condition = allOf(
  anyOf(isDurable, declares("sharing", "shared")),
  hasHook("reopen"),
);

export const supportsWatch: Condition = hasVerb("watch");

export const supportsSnapshot: Condition = condition("the backend supports `snapshot`", snapshots);

export const supportsRestore: Condition = condition("the backend supports `restore`", restores);

export const supportsSnapshotAndRestore: Condition = allOf(supportsSnapshot, supportsRestore);

/** The backend accepts any kind and any content in these formats. */
export function acceptsAnything(...formats: readonly ResourceFormat[]): Condition {
  return condition(`the backend accepts any kind and content${inFormats(formats)}`, (...setup) =>
    new Fixtures(...setup).acceptsAnything(...formats),
  );
}

/** The subject's `manifest` hook covers a kind that supports all of these formats. */
export function hasOwnManifests(...formats: readonly ResourceFormat[]): Condition {
  return condition(
    `the subject's \`manifest\` writes a kind${inFormats(formats)}`,
    (capabilities, subject) =>
      subject.manifest !== undefined &&
      new Fixtures(capabilities, subject).kindIn(...formats) !== undefined,
  );
}

/** The suite's first kind supports all of these preconditions. */
export function supportsPreconditions(...needed: Capabilities["preconditions"]): Condition {
  return condition(`\`preconditions\` has ${quoted(needed)}`, (...setup) =>
    needed.every((one) => new Fixtures(...setup).preconditions.includes(one)),
  );
}

/** The suite's first kind supports at least one precondition. */
export const supportsAnyPrecondition: Condition = condition(
  "`preconditions` is not empty",
  (...setup) => new Fixtures(...setup).preconditions.length > 0,
);

function inFormats(formats: readonly ResourceFormat[]): string {
  return formats.length === 0 ? "" : ` in ${quoted(formats)}`;
}

function quoted(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(" and ");
}
