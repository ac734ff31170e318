/** Validates a subject's `manifest` hook, so that a bug in it is not blamed on the backend. */

import { type Capabilities, formatReference } from "@engenho/sdk";
import { errorLine } from "../../subject/error-line.ts";
import { Fixtures, type ManifestOptions } from "../../checks/fixtures/fixtures.ts";
import { namedKinds, acceptsNamespaces } from "../../checks/fixtures/kind-capabilities.ts";
import type { Subject } from "../../subject/subject.ts";

/** Describes what is wrong with the hook. Returns undefined if it works or is absent. */
export function manifestFault(capabilities: Capabilities, subject: Subject): string | undefined {
  if (subject.manifest === undefined) return undefined;
  const fixtures = new Fixtures(capabilities, subject);
  for (const options of [...eachKind(capabilities, fixtures), ...eachFormat(fixtures)]) {
    // Try two values, to catch a hook that always returns the same one.
    for (const value of ["1", "two"]) {
      const fault = faultOf(fixtures, { ...options, value });
      if (fault !== undefined) return fault;
    }
  }
  return undefined;
}

function eachKind({ kinds }: Capabilities, fixtures: Fixtures): readonly ManifestOptions[] {
  if (kinds === "any") return [];
  return namedKinds(kinds)
    .filter((domain) => fixtures.canWrite(domain))
    .map((domain) => ({
      name: "first",
      kind: domain.kind,
      ...(acceptsNamespaces(domain) ? {} : { namespace: null }),
    }));
}

function eachFormat({ formats }: Fixtures): readonly ManifestOptions[] {
  return formats.map((format) => ({ name: "first", format }));
}

function faultOf(fixtures: Fixtures, options: ManifestOptions): string | undefined {
  try {
    const manifest = fixtures.manifest(options);
    const found = fixtures.valueOf(manifest);
    if (found === options.value) return undefined;
    const which = `${formatReference(manifest.ref)} in ${manifest.format}`;
    return `the subject's manifest.read() returned ${JSON.stringify(found)} instead of "${options.value}" for the body that write() produced for ${which}`;
  } catch (error) {
    return `the subject's manifest.write() failed: ${errorLine(error)}`;
  }
}
