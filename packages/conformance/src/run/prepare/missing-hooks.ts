/** Finds the hooks that would let the suite test more of a backend. */

import type { Capabilities } from "@engenho/sdk";
import { canDisconnect } from "../../requirements/conditions.ts";
import type { Requirement } from "../../requirements/requirement.ts";
import type { Hook } from "../../subject/missing-hook.ts";
import type { PreparedSubject } from "./prepare-subject.ts";
import type { Subject } from "../../subject/subject.ts";

/** A hook that the subject lacks. */
export interface MissingHook {
  readonly name: Hook;
  /** How reports show it, for example `fail()`. */
  readonly hook: string;
  /** What stays untested without it. */
  readonly untested: string;
}

interface Candidate extends MissingHook {
  /** A placeholder for the hook, to see which requirements would apply with it. */
  readonly members: Partial<Subject>;
  /** Whether a backend with these capabilities can have such a hook. Default: any can. */
  readonly fits?: (capabilities: Capabilities, subject: Subject) => boolean;
}

const placeholder = (): Promise<never> => Promise.reject(new Error("a placeholder was called"));

/** A store that lives in its handle has no system to break, trim or bypass. */
const hasSystem = ({ durability, sharing, externalWrites }: Capabilities): boolean =>
  durability !== "none" || sharing !== "private" || externalWrites;

const followsSystem = ({ externalWrites }: Capabilities): boolean => externalWrites;

export const connectionHook: string = "endpoint or disconnect()";

export const previousHook: string = "openPrevious()";

const powerHook: MissingHook = {
  name: "cutPower",
  hook: "cutPower() that differs from crash()",
  untested: "power loss",
};

const candidates: readonly Candidate[] = [
  {
    name: "reopen",
    hook: "reopen()",
    untested: "opening the same store twice",
    members: { reopen: placeholder },
  },
  {
    name: "fail",
    hook: "fail()",
    untested: "a permanent failure of the system",
    members: { fail: placeholder },
    fits: hasSystem,
  },
  {
    name: "endpoint",
    hook: connectionHook,
    untested: "recovery from a lost connection or a failover, if the store has a server",
    members: { disconnect: placeholder },
  },
  {
    name: "restart",
    hook: "restart()",
    untested: "recovery from a restart of the server",
    members: { restart: placeholder },
    fits: canDisconnect,
  },
  {
    name: "compact",
    hook: "compact()",
    untested: "gaps in a trimmed change history",
    members: { compact: placeholder },
    fits: followsSystem,
  },
  {
    name: "outside",
    hook: "outside()",
    untested: "writes that bypass the backend",
    members: { outside: placeholder },
    fits: hasSystem,
  },
  {
    name: "manifest",
    hook: "manifest",
    untested: "format conversion, envelopes and list order for the declared kinds",
    members: { manifest: { write: () => "", read: () => undefined } },
  },
  {
    name: "openPrevious",
    hook: previousHook,
    untested: "an upgrade from the last release",
    members: { openPrevious: placeholder },
  },
  {
    name: "steps",
    hook: "steps: true",
    untested: "a crash at every storage step",
    members: { steps: true },
  },
];

const damageHooks = [
  ["block", "entries that cannot be read"],
  ["alter", "corruption that only a checksum detects"],
  ["outdate", "a store with an unknown layout version"],
] as const;

/**
 * Lists the optional hooks that some selected requirement needs. Hooks that a declared capability
 * demands are not listed, because their requirements are skipped with that reason.
 */
export function missingHooks(
  { capabilities, subject, cutPowerIsCrash }: PreparedSubject,
  selected: readonly Requirement[],
): MissingHook[] {
  const all = [...candidates, ...damageCandidates(subject)].filter(
    ({ fits }) => fits?.(capabilities, subject) ?? true,
  );
  // A requirement may need two hooks, as when `compact` is used during a `disconnect`.
  const variants = [subject, ...all.map(({ members }) => ({ ...subject, ...members }))];
  const enablesMore = ({ members }: Candidate): boolean =>
    variants.some((variant) =>
      selected.some(
        ({ appliesTo }) =>
          appliesTo?.(capabilities, variant) === false &&
          appliesTo(capabilities, { ...variant, ...members }),
      ),
    );
  const missing: MissingHook[] = all.filter(enablesMore);
  if (cutPowerIsCrash === true) missing.push(powerHook);
  return missing;
}

/** What stays untested without one of a report's `missingHooks`. */
export function untestedWithout(hook: string): string {
  const all = [
    ...candidates,
    ...damageCandidates({ damage: { truncate: placeholder } }),
    powerHook,
  ];
  return all.find((each) => each.hook === hook)?.untested ?? hook;
}

function damageCandidates({ damage }: Pick<Subject, "damage">): Candidate[] {
  if (damage === undefined) return [];
  return damageHooks.map(([name, untested]) => ({
    name: `damage.${name}`,
    hook: `damage.${name}()`,
    untested,
    members: { damage: { ...damage, [name]: placeholder } },
  }));
}
