/** Go cannot tell a blank field from an absent one, so both get the default. */

import { expect, test } from "vitest";
import { withDefaults } from "../src/defaults/with-defaults.ts";
import { builtInKind, builtInKinds } from "../src/kinds/built-in-kinds.ts";
import { type Field, jsonFieldsOf, typeName } from "../src/schema/schema.ts";
import { isList, isSame, type Json, type JsonObject } from "../src/values/json.ts";
import { at } from "../src/values/read.ts";

/** Fields from which the defaults of others are derived. */
const given: Readonly<Record<string, JsonObject>> = {
  "core.v1.PodSpec": { serviceAccountName: "a" },
  "core.v1.ServicePort": { port: 80 },
  "core.v1.ServiceSpec": { type: "LoadBalancer", sessionAffinity: "ClientIP" },
  "core.v1.Volume": { name: "a" },
  "rbac.v1.Subject": { kind: "User" },
};

const zeros: Readonly<Record<string, readonly Json[]>> = {
  string: [""],
  int32: [0],
  int64: [0],
  bool: [false],
  intOrString: [0, ""],
};

function zerosOf({ holds, type }: Field): readonly Json[] {
  if (holds === "one") return zeros[type] ?? [];
  return holds === "list" ? [[]] : [{}];
}

interface Place {
  readonly parents: readonly Field[];
  readonly siblings: JsonObject;
  readonly field: Field;
}

function* placesIn(type: string, parents: readonly Field[] = []): Generator<Place> {
  for (const field of jsonFieldsOf(type)?.values() ?? []) {
    yield { parents, field, siblings: {} };
    const siblings = given[type];
    if (siblings !== undefined && !(field.name in siblings)) yield { parents, field, siblings };
    const isRecursive = parents.some((parent) => parent.type === field.type);
    if (field.holds !== "map" && !isRecursive) yield* placesIn(field.type, [...parents, field]);
  }
}

function objectWith({ parents, siblings, field }: Place, value?: Json): JsonObject {
  return parents.reduceRight<JsonObject>(
    (inner, { name, holds }) => ({ [name]: holds === "list" ? [inner] : inner }),
    value === undefined ? siblings : { ...siblings, [field.name]: value },
  );
}

function valueAt({ parents, field }: Place, object: JsonObject): Json | undefined {
  let parent: Json | undefined = object;
  for (const { name } of parents) {
    const child = at(parent, name);
    parent = isList(child) ? child[0] : child;
  }
  return at(parent, field.name);
}

test("a blank or null field shows what an absent one shows, except for a pointer's zero", () => {
  const checked: string[] = [];
  const wrong: string[] = [];
  for (const kind of builtInKinds) {
    for (const place of placesIn(typeName(kind))) {
      const absent = withDefaults(kind, objectWith(place));
      if ((valueAt(place, absent) ?? null) === null) continue;
      const { parents, field } = place;
      const path = [kind.kind, ...parents.map(({ name }) => name), field.name].join(".");
      checked.push(path);
      // An empty name is not the zero value of a port.
      const blanks = zerosOf(field).filter((zero) => zero !== "" || valueAt(place, absent) !== 0);
      for (const blank of [null, ...blanks]) {
        const shown = withDefaults(kind, objectWith(place, blank));
        const stays = field.isPointer && blank !== null;
        const isRight = stays ? valueAt(place, shown) === blank : isSame(shown, absent);
        if (!isRight) wrong.push(`${path}: ${JSON.stringify(blank)}`);
      }
    }
  }
  expect(wrong).toEqual([]);
  expect(checked).toContain("Deployment.spec.template.spec.containers.imagePullPolicy");
  expect(checked).toContain("Job.spec.backoffLimit");
});

test("so do the names of a definition, which depend on its kind", () => {
  const kind = builtInKind("CustomResourceDefinition");
  const spec = { names: { kind: "A", singular: "", listKind: null }, conversion: null };
  expect(withDefaults(kind, { spec })).toEqual(
    withDefaults(kind, { spec: { names: { kind: "A" } } }),
  );
});

test("the nulls that a cluster shows stay", () => {
  const status = { currentMetrics: null, conditions: [{ lastTransitionTime: null }] };
  expect(withDefaults(builtInKind("HorizontalPodAutoscaler"), { status })).toMatchObject({
    status,
  });
});
