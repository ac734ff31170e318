/** A first look at the manifests that a subject brings: what is wrong with them is no fault of its backend. */

import { type Capabilities, formatReference } from "@engenho/sdk";
import { errorLine } from "./error-line.ts";
import { Fixtures, type ManifestOptions } from "../fixtures/fixtures.ts";
import { namedKinds, takesNamespaces } from "../fixtures/kind-claims.ts";
import type { Subject } from "./subject.ts";

/** Why they cannot be used, in one line; undefined if they can, or there are none. */
export function manifestFault(capabilities: Capabilities, subject: Subject): string | undefined {
  if (subject.manifest === undefined) return undefined;
  const fixtures = new Fixtures(capabilities, subject);
  for (const options of [...eachKind(capabilities, fixtures), ...eachFormat(fixtures)]) {
    // Two: one that gives the same for everything is found too.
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
      ...(takesNamespaces(domain) ? {} : { namespace: null }),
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
    return `the subject's manifest.read() should find the value "${options.value}" in what write() gave for ${which}, it finds ${JSON.stringify(found)}`;
  } catch (error) {
    return `the subject's manifest.write() failed: ${errorLine(error)}`;
  }
}
