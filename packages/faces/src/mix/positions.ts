/** Each part counts positions for itself, so those of a joined answer could not be compared. */

export function withoutPosition<T extends { readonly position?: string }>(value: T): T {
  if (value.position === undefined) return value;
  const { position: _, ...rest } = value;
  return rest as T;
}
