/** What a requirement is: a sentence, the reason for it, and the check that holds a backend to it. */
import type { Capabilities } from "@engenho/sdk";
import type { CheckContext } from "../harness/check-context.ts";
import type { Subject } from "../harness/subject.ts";
/** The groups that a backend conforms to one by one. */
export type Profile = "core" | "watch" | "snapshot" | "concurrency" | "durability" | "external";
/** One numbered sentence of the contract, with all that is known about it: SPEC.md's lists are made of these. */
export interface Requirement {
    /** `CORE-001`: stable, never used again for another sentence. */
    readonly id: string;
    /** A MUST decides; a SHOULD is counted and shown, and changes no result. */
    readonly level: "MUST" | "SHOULD";
    /** The profile that it belongs to. */
    readonly profile: Profile;
    /** The sentence, in Markdown. */
    readonly title: string;
    /** What goes wrong for a user of a backend that breaks it: one sentence, which `conformance explain` shows. */
    readonly why?: string;
    /** Where an author looks first when it fails, if the failure's message does not say it already. */
    readonly fix?: string;
    /**
     * The version of this package that it came with, `1.3.0`; left out where the first of a major version had it. Until
     * the next major version it is provisional: counted and shown, and it changes no result.
     */
    readonly since?: string;
    /**
     * Whether it holds for a backend with these claims, opened by this subject. Default: for every backend. A subject
     * without the means for a claim makes it skipped, in the check; one without the means for what nobody claims
     * makes it not apply.
     */
    readonly appliesTo?: (capabilities: Capabilities, subject: Subject) => boolean;
    /**
     * Whether it holds a store to everything at once: what breaks another requirement may break it too. It takes longer than
     * most, and so begins before them.
     */
    readonly isBroad?: true;
    /** Throws (an AssertionError by preference) if the backend falls short. */
    readonly check: (context: CheckContext) => Promise<void>;
}
//# sourceMappingURL=requirement.d.ts.map