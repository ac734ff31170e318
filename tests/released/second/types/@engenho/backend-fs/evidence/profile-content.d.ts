/** What a profile's file holds: its fields, the values that they may have, and the order of both. */
import type { PlatformAdmission } from "./admission.ts";
import type { HostEvidence, StorePathEvidence } from "./platform-evidence.ts";
/** What a profile pins: all that was observed and decided but the hour. */
export interface PlatformProfile {
    readonly host: HostEvidence;
    readonly storePath: StorePathEvidence;
    readonly admission: PlatformAdmission;
}
/** The version of what follows. */
export declare const schemaVersion = 1;
/** The file as an object, fingerprint aside. */
export interface FileContent {
    readonly schema_version: number;
    readonly [section: string]: unknown;
}
/** A profile with the file's names, in the file's order. */
export declare function toContent(profile: PlatformProfile): FileContent;
/** The other way round, for content without a fault. */
export declare function fromContent(content: FileContent): PlatformProfile;
/** The fields of what was found that no file may hold: what could not be tried, and what follows from it. */
export declare function untriedFields(found: PlatformProfile): readonly string[];
/** A field that is missing, too many or has another value. */
export declare function faultOf(content: Readonly<Record<string, unknown>>): string | undefined;
/** Every field by its path. */
export declare function flat(content: FileContent): Readonly<Record<string, unknown>>;
/** Whether a value is an object of JSON. */
export declare function isObject(value: unknown): value is Readonly<Record<string, unknown>>;
/** A value as messages have it. */
export declare function say(value: unknown): string;
//# sourceMappingURL=profile-content.d.ts.map