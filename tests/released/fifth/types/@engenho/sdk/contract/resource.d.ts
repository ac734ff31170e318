/** Resources, their references, formats and revisions. */
/**
 * Identifies one resource. A reference without a namespace is cluster-scoped.
 *
 * @example
 * const ref: ResourceRef = { kind: "Pod", name: "nginx", namespace: "default" };
 */
export interface ResourceRef {
    /** The kind, such as `Pod`, or `Kind.group` for a third-party API group. 1 to 253 code points. */
    readonly kind: string;
    /** Unique within its kind and namespace. 1 to 253 code points. */
    readonly name: string;
    /** 1 to 253 code points. Omit it for a cluster-scoped resource. */
    readonly namespace?: string;
}
/** The format of a body. Custom adapters can add other names. */
export type ResourceFormat = "yaml" | "json" | "hcl" | "native" | (string & {});
/**
 * An opaque version of one resource. Every change produces a new one, and none is reused. Compare
 * revisions only for equality, and only within one store.
 */
export type Revision = string & {
    /** A type-level brand that keeps other strings from being used as revisions. */
    readonly revisionBrand: true;
};
/**
 * An opaque point in a store's sequence of changes. Lists and watch events have one, and
 * {@link WatchOptions.since} accepts one.
 */
export type Cursor = string & {
    /** A type-level brand that keeps other strings from being used as cursors. */
    readonly cursorBrand: true;
};
/** A resource as returned by a read. The caller may keep or modify its bytes. */
export interface Resource {
    /** The resource's full reference. */
    readonly ref: ResourceRef;
    /** One manifest, in {@link format}. */
    readonly body: Uint8Array;
    /**
     * The format of {@link body}. Lists and watches fall back to the stored format if they cannot
     * translate it.
     */
    readonly format: ResourceFormat;
    /** The revision of {@link body}. Pass it as `ifRevision` for a conditional write. */
    readonly revision: Revision;
    /**
     * With the `position` capability: increases with each write of this resource, and never exceeds
     * the position of the list or event that contains it.
     */
    readonly position?: string;
}
/** The resources of one kind at one point in time, ordered by namespace (none first), then name. */
export interface ResourceList {
    /** The resources, in that order. */
    readonly items: readonly Resource[];
    /** The point in time that the list shows; `watch({since})` continues from it. */
    readonly cursor: Cursor;
    /**
     * With the `position` capability: the list includes exactly the changes at or below this
     * position.
     */
    readonly position?: string;
    /** With a `limit`: whether more items follow. */
    readonly more?: boolean;
}
/** The result of an apply. */
export interface ApplyResult {
    /** The resource that the body declared. */
    readonly ref: ResourceRef;
    /**
     * `unchanged` means that the same bytes were already stored: there is no event, and the revision
     * stays.
     */
    readonly operation: "created" | "replaced" | "unchanged";
    /** The revision that is stored now. */
    readonly revision: Revision;
    /**
     * What the user should know although the manifest was accepted, one line each. Absent if there is
     * nothing.
     */
    readonly warnings?: readonly string[];
}
/** The result of validating a manifest that the backend would accept. */
export interface ValidationResult {
    /** The resource that the body declared. */
    readonly ref: ResourceRef;
    /**
     * As {@link ApplyResult.warnings}. An apply can return more, because some show only when it
     * writes.
     */
    readonly warnings?: readonly string[];
}
//# sourceMappingURL=resource.d.ts.map