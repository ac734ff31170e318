/** What every reference must be, whatever the backend. */
import { type ResourceRef } from "../contract/index.ts";
/** The most code points that a field of a reference may have. */
export declare const maxReferenceFieldLength = 253;
/**
 * Checks one field of a reference: non-empty well-formed Unicode of at most 253 code points, no NUL,
 * no `..` segment.
 *
 * @throws BackendError `invalid_reference` with the field's name.
 */
export declare function checkReferenceField(field: "kind" | "name" | "namespace", value: string): void;
/**
 * Checks a reference and returns a copy of it with nothing but its own fields.
 *
 * @throws BackendError `invalid_reference` with `field` naming the field at fault; TypeError if a
 * field is not a string.
 */
export declare function checkReference(ref: ResourceRef): ResourceRef;
/**
 * Checks the fields of a reference that is nobody else's.
 *
 * @param known One that is right: a kind and namespace that are its own are not looked at again.
 * @throws BackendError `invalid_reference` with `field` naming the field at fault.
 */
export declare function checkReferenceFields({ kind, name, namespace }: ResourceRef, known?: ResourceRef): void;
//# sourceMappingURL=check-reference.d.ts.map