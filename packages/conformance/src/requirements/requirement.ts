/** The definition of a requirement: its sentence, its reason, and the check that tests it. */

import type { Capabilities } from "@engenho/sdk";
import type { Context } from "../stores/context.ts";
import type { Subject } from "../subject/subject.ts";

/** A group of requirements with its own result. */
export type Profile = "core" | "watch" | "snapshot" | "concurrency" | "durability" | "external";

/** Every profile, in the order of reports. */
export const profiles: readonly Profile[] = [
  "core",
  "watch",
  "snapshot",
  "concurrency",
  "durability",
  "external",
];

/** One numbered requirement of the contract. The specification's lists are generated from these. */
export interface Requirement {
  /** A stable id such as `CORE-001`. It is never reused. */
  readonly id: string;
  /** A failed MUST makes its profile nonconformant. A failed SHOULD is only reported. */
  readonly level: "MUST" | "SHOULD";
  /** The profile that it belongs to. */
  readonly profile: Profile;
  /** The section of the specification that lists it. A requirement of your own needs none. */
  readonly section?: string;
  /** The sentence, in Markdown. */
  readonly title: string;
  /** What goes wrong for users if a backend violates it. `conformance explain` prints this. */
  readonly why?: string;
  /** What to check first when it fails. */
  readonly fix?: string;
  /**
   * The version of this package that added it, such as `1.3.0`; omitted if the major version
   * started with it. Until the next major version it is provisional: it is reported but does not
   * affect the result.
   */
  readonly since?: string;
  /**
   * Whether it applies to a backend with these capabilities and this subject. Default: always. If a
   * declared capability cannot be tested because a hook is missing, the check skips instead. Test
   * for a hook here only if no capability requires that hook.
   */
  readonly appliesTo?: (capabilities: Capabilities, subject: Subject) => boolean;
  /**
   * Marks a stress requirement: a long check of many behaviours together, which any other bug may
   * fail too. It runs after the short requirements.
   */
  readonly isBroad?: true;
  /**
   * Decides when the check starts. A `basic` one is short, finds a common mistake, and is part of a
   * smoke run. So is a `first` one, which tests what all others rely on. A `sleeping` one mostly
   * waits, so it takes no other's place. Default: `short`, or `stress` with `isBroad`.
   */
  readonly cost?: "first" | "basic" | "sleeping" | "short" | "slow" | "stress";
  /** The requirements whose bugs would fail this one too, the most basic first. Default: none. */
  readonly reliesOn?: readonly string[];
  /**
   * The most handles and running hooks that the check has at once. The runner reserves them.
   * Above 6, it must make do with `context.handles`. Default: 2, or 3 for a stress requirement.
   */
  readonly handles?: number;
  /** Set if the check affects other stores, as a restart does. No other check runs beside it. */
  readonly runsAlone?: true;
  /**
   * The room that a check of large bodies or stores needs at any size of run, measured as the
   * growth of etcd's database and rounded up. Default: an estimate from `cost` and the run's size.
   */
  readonly megabytes?: number;
  /**
   * Set if the check's warnings have a cause of their own. The command's summary then always shows
   * them. Of all other checks that warn, it shows one as an example.
   */
  readonly warnsAlone?: true;
  /** Tests the backend. Throws, preferably an AssertionError, if it violates the requirement. */
  readonly check: (context: Context) => Promise<void>;
}

/** Whether a smoke run includes the requirement. */
export function isBasic({ cost }: Requirement): boolean {
  return cost === "first" || cost === "basic";
}
