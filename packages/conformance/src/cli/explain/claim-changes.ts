/** A full-featured backend and subject, and every single change to their capabilities and hooks. */

import { type Capabilities, defaultCapabilities, type KindDomain } from "@engenho/sdk";
import type { Subject } from "../../runner/subject.ts";

/** The arguments of `appliesTo`. */
export interface Setup {
  readonly capabilities: Capabilities;
  readonly subject: Subject;
}

/** A different value for one capability or hook. */
export interface Change {
  /** The capability. Changes to the same one exclude each other. */
  readonly claim: string;
  /** The clause for the changed value: "`durability` is `none`". */
  readonly says: string;
  /** The clause for the original value: "`durability` is `process`". */
  readonly otherwise: string;
  readonly make: (setup: Setup) => Setup;
}

const never = (): Promise<never> => Promise.reject(new Error("nothing is opened here"));

/** Has every verb, format, precondition and hook, and accepts any content. */
export const ableSetup: Setup = {
  capabilities: {
    ...defaultCapabilities,
    durability: "process",
    restore: "atomic",
    sharing: "shared",
    externalWrites: true,
    position: true,
    selection: true,
  },
  subject: {
    name: "able",
    open: never,
    reopen: never,
    crash: never,
    cutPower: never,
    fail: never,
    compact: never,
    outside: never,
    disconnect: never,
    steps: true,
    damage: { truncate: never, block: never, alter: never, outdate: never },
  },
};

export const changes: readonly Change[] = [
  ...without("verbs", ["watch", "snapshot", "restore"]),
  ...without("preconditions", ["create", "replace", "delete"]),
  ...without("formats", ["yaml", "json", "hcl", "native"]),
  ...values("durability", ["none", "power-loss"]),
  ...values("fidelity", ["semantic"]),
  ...values("snapshot", ["per-kind", "none"]),
  ...values("restore", ["resumable", "none"]),
  ...values("resume", [false]),
  ...values("position", [false]),
  ...values("selection", [false]),
  ...values("externalWrites", [false]),
  ...values("sharing", ["private", "exclusive"]),
  ...values("reads", ["read-your-writes"]),
  {
    claim: "kinds",
    says: "`kinds` is a list",
    otherwise: "`kinds` is `any`",
    make: withClaim({ kinds: [{ kind: "ConfigMap" }, { kind: "Job" }] }),
  },
  {
    claim: "subject.manifest",
    says: "the subject has `manifest`",
    otherwise: "the subject has no `manifest`",
    make: ({ capabilities, subject }) => ({
      capabilities,
      subject: { ...subject, manifest: { write: () => "", read: () => undefined } },
    }),
  },
  ...(["block", "alter", "outdate"] as const).map((way) => ({
    claim: `subject.damage.${way}`,
    says: `the subject's \`damage\` has no \`${way}\``,
    otherwise: `the subject's \`damage\` has \`${way}\``,
    make: ({ capabilities, subject }: Setup): Setup => {
      const { [way]: _, ...rest } = subject.damage ?? { truncate: never };
      return { capabilities, subject: { ...subject, damage: rest } };
    },
  })),
  ...(["reopen", "crash", "fail", "outside", "disconnect", "compact", "steps"] as const).map(
    (means) => ({
      claim: `subject.${means}`,
      says: `the subject has no \`${means}\``,
      otherwise: `the subject has \`${means}\``,
      make: ({ capabilities, subject }: Setup): Setup => {
        const { [means]: _, ...rest } = subject;
        return { capabilities, subject: rest };
      },
    }),
  ),
];

/** Changes that each remove one member of a list. */
function without(
  claim: "verbs" | "preconditions" | "formats",
  members: readonly string[],
): readonly Change[] {
  return members.map((member) => ({
    claim: `${claim}.${member}`,
    says: `\`${claim}\` lacks \`${member}\``,
    otherwise: `\`${claim}\` has \`${member}\``,
    make: (setup) => {
      const rest = setup.capabilities[claim].filter((each) => each !== member);
      return withClaim({ [claim]: rest })(setup);
    },
  }));
}

/** Changes that each give a capability another value. */
function values<Claim extends keyof Capabilities>(
  claim: Claim,
  others: readonly Capabilities[Claim][],
): readonly Change[] {
  return others.map((value) => ({
    claim,
    says: `\`${claim}\` is \`${spelled(value)}\``,
    otherwise: `\`${claim}\` is \`${spelled(ableSetup.capabilities[claim])}\``,
    make: withClaim({ [claim]: value }),
  }));
}

function withClaim(claims: Partial<Capabilities>): (setup: Setup) => Setup {
  return ({ capabilities, subject }) => ({ capabilities: { ...capabilities, ...claims }, subject });
}

function spelled(value: unknown): string {
  return typeof value === "string" ? value : JSON.stringify(value);
}

/** Restrictions on a single kind. They are separate because each also turns `kinds` into a list. */
export const kindChanges: readonly Change[] = [
  ofOneKind("`scope` is `cluster`", { scope: "cluster" }),
  ofOneKind("`scope` is `namespaced`", { scope: "namespaced" }),
  ofOneKind("`defaultNamespace` is given", { defaultNamespace: "default" }),
  ofOneKind("`names` are given", { names: "[a-z0-9-]+" }),
];

function ofOneKind(says: string, claims: Partial<KindDomain>): Change {
  return {
    claim: "kinds",
    says: `a kind's ${says}`,
    otherwise: "`kinds` is `any`",
    make: withClaim({ kinds: [{ kind: "ConfigMap", ...claims }, { kind: "Job" }] }),
  };
}
