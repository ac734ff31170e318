/** Validation rules that apply to references in every backend. */
import { type ResourceRef } from "../contract/index.ts";
/** The maximum length of a kind, name or namespace, in code points. */
export declare const maxReferenceFieldLength = 253;
/**
 * Checks one field of a reference: non-empty well-formed Unicode of at most 253 code points, no
 * NUL, no `..` segment.
 *
 * @throws BackendError `invalid_reference` with the field's name.
 */
export declare function checkReferenceField(field: "kind" | "name" | "namespace", value: string): void;
/**
 * Validates a reference and returns a copy with only its kind, name and namespace.
 *
 * @throws BackendError `invalid_reference` with `field` set; TypeError if a field is not a string.
 */
export declare function checkReference(ref: ResourceRef): ResourceRef;
/**
 * Validates a reference without copying it. Use it only on objects that no caller can modify.
 *
 * @param known A reference that is already validated. A kind or namespace equal to its own is not
 *   checked again.
 * @throws BackendError `invalid_reference` with `field` set.
 */
export declare function checkReferenceFields({ kind, name, namespace }: ResourceRef, known?: ResourceRef): void;
//# sourceMappingURL=check-reference.d.ts.map