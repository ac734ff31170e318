/** Limits that bound the time and memory spent on one manifest. */

/** The maximum nesting depth of collections. Real manifests stay below 30. */
export const maxDepth = 128;

/**
 * The maximum length of a translated manifest, in characters. Indentation and YAML aliases can
 * expand a small body enormously.
 */
export const maxTranslationLength: number = 64 * 1024 * 1024;
