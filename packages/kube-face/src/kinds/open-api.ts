/**
 * The minimum of OpenAPI that kubectl requires: it must say that patches accept `fieldValidation`
 * and `dryRun`. Only `kubectl explain` gets schemas, because `kubectl apply` would spend 0.1 s per
 * object parsing them.
 */

import type { JsonObject } from "../values/json.ts";
import { pathOf } from "./discovery.ts";
import type { Kind } from "./kind.ts";
import { schemasOf } from "./open-api-schemas.ts";

const root = "/openapi/v3";

/** Returns the document at a path below `/openapi/v3`, if there is one. */
export function openApiAt(
  kinds: readonly Kind[],
  path: string,
  includeSchemas: boolean,
): JsonObject | undefined {
  const groups = Map.groupBy(kinds, (kind) => pathOf(kind).slice(1));
  if (path === root) {
    const paths = [...groups.keys()].map((name) => [
      name,
      { serverRelativeURL: `${root}/${name}` },
    ]);
    return { paths: Object.fromEntries(paths) };
  }
  const members = groups.get(path.slice(root.length + 1));
  if (members === undefined) return undefined;
  const parameters = ["dryRun", "fieldValidation"].map((name) => ({
    name,
    in: "query",
    schema: { type: "string" },
  }));
  const paths = members.map(({ group, version, kind, plural }) => {
    const described = { group, version, kind };
    const patch = { parameters, responses: {}, "x-kubernetes-group-version-kind": described };
    return [`${pathOf({ group, version })}/${plural}/{name}`, { patch }];
  });
  return {
    openapi: "3.0.0",
    info: { title: "engenho", version: "v1" },
    paths: Object.fromEntries(paths),
    ...(includeSchemas ? { components: { schemas: schemasOf(members) } } : {}),
  };
}
