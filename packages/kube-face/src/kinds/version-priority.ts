/** Orders API versions as Kubernetes does: `v2`, `v1`, `v2beta1`, `v1alpha1`, then other names. */

const stages: Readonly<Record<string, number>> = { alpha: 1, beta: 2, stable: 3 };

function partsOf(version: string): { stage: number; major: number; minor: number } {
  const [, major, stage = "stable", minor = "0"] =
    /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version) ?? [];
  if (major === undefined) return { stage: 0, major: 0, minor: 0 };
  return { stage: stages[stage] ?? 0, major: Number(major), minor: Number(minor) };
}

/** Negative if `a` is preferred. */
export function compareVersions(a: string, b: string): number {
  const left = partsOf(a);
  const right = partsOf(b);
  const byName = a === b ? 0 : a < b ? -1 : 1;
  return right.stage - left.stage || right.major - left.major || right.minor - left.minor || byName;
}
