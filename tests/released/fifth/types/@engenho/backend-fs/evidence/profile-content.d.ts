/** The schema of a profile file: its fields, their order and their allowed values. */
import type { PlatformAdmission } from "./admission.ts";
import type { HostEvidence, StorePathEvidence } from "./platform-evidence.ts";
/**
 * What a profile records: all probe results and derived guarantees, without the time of the probe.
 */
export interface PlatformProfile {
    readonly host: HostEvidence;
    readonly storePath: StorePathEvidence;
    readonly admission: PlatformAdmission;
}
/** The version of the profile schema. */
export declare const schemaVersion = 1;
/** The parsed content of a profile file, without its fingerprint. */
export interface FileContent {
    readonly schema_version: number;
    readonly [section: string]: unknown;
}
/** Converts a profile to the file's snake_case names and field order. */
export declare function toContent(profile: PlatformProfile): FileContent;
/** The inverse of {@link toContent}. The content must already be validated. */
export declare function fromContent(content: FileContent): PlatformProfile;
/**
 * The fields that could not be probed, and those derived from them. A profile file cannot hold
 * their values.
 */
export declare function untriedFields(found: PlatformProfile): readonly string[];
/** Describes the first missing, unknown or invalid field, if any. */
export declare function findInvalidField(content: Readonly<Record<string, unknown>>): string | undefined;
/** Flattens a profile to `section.field` keys. */
export declare function flat(content: FileContent): Readonly<Record<string, unknown>>;
/** Whether a value is a JSON object, not an array or null. */
export declare function isObject(value: unknown): value is Readonly<Record<string, unknown>>;
/** Formats a value for an error message. */
export declare function formatValue(value: unknown): string;
//# sourceMappingURL=profile-content.d.ts.map