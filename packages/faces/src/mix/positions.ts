/**
 * Removes `position` from results. Each part counts separately, so positions from different parts
 * are not comparable.
 */

export function withoutPosition<T extends { readonly position?: string }>(value: T): T {
  if (value.position === undefined) return value;
  const { position: _, ...rest } = value;
  return rest as T;
}
