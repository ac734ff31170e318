/**
 * Sends generated objects of every served kind to both servers, as dry runs. What the real one's
 * decoder refuses, this one must refuse. What it accepts must get the same defaults.
 */

import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { apiVersionOf, isStored, type Kind } from "../../../src/kinds/kind.ts";
import { type Field, jsonFieldsOf, typeName } from "../../../src/schema/schema.ts";
import { isList, isObject, isSame, type Json, type JsonObject } from "../../../src/values/json.ts";
import type { Client, Reply } from "../client.ts";
import { edgeValues, jsonValues } from "./edge-values.ts";
import { type Difference, intendedDifferences } from "./intended-differences.ts";
import {
  collectionOf,
  creatableKinds,
  holding,
  labelOf,
  type Place,
  placesIn,
  withValue,
} from "./places.ts";
import { repaired } from "./repair.ts";
import { leastStructOf, likelyItemOf, tellingValues, validObjectOf } from "./valid-objects.ts";

const seed = Number(process.env["SEED"]);
const isSoak = process.env["SOAK"] === "true";
const timeout = 900_000;
const maxRepairs = 3;
const requestsInFlight = 4;

type Mismatch = Pick<Difference, "path" | "here" | "cluster">;

interface Case {
  readonly place: Place;
  /** Undefined stands for a struct with only what it needs. */
  readonly value: Json | undefined;
}

/** The choice depends only on the seed and on the items' positions. */
function someOf<Item>(items: readonly Item[], count: number): readonly Item[] {
  const ranked = items.map((item, index) => ({
    item,
    rank: hash("sha1", `${seed}/${items.length}/${index}`),
  }));
  ranked.sort((a, b) => (a.rank < b.rank ? -1 : 1));
  return ranked.slice(0, count).map(({ item }) => item);
}

/** Many kinds share a type. The seed chooses one of them for each of its fields. */
function oncePerField(places: readonly Place[]): readonly Place[] {
  const groups = Map.groupBy(places, ({ owner, field }) => `${owner}.${field.name}`);
  return [...groups.values()].flatMap((group) => someOf(group, 1));
}

function edgeCasesAt(place: Place): readonly Case[] {
  const { field } = place;
  return (edgeValues[field.type] ?? []).map((item) => ({ place, value: holding(field, item) }));
}

/** Every value at one field of each type and form, and a sample of all the others. */
function decoderCases(places: readonly Place[]): readonly Case[] {
  const casesAt = (place: Place): readonly Case[] => {
    const items = place.field.holds === "one" ? [] : jsonValues;
    const values = [...jsonValues, ...items.map((item) => holding(place.field, item))];
    return [...edgeCasesAt(place), ...values.map((value) => ({ place, value }))];
  };
  const forms = Map.groupBy(places, ({ field: { type, holds, alternative } }) =>
    [jsonFieldsOf(type) === undefined ? type : "struct", holds, alternative].join(),
  );
  const byKind = Map.groupBy(places, ({ kind }) => kind);
  return [
    ...[...forms.values()].flatMap((group) => someOf(group, 1)).flatMap(casesAt),
    ...[...byKind.values()].flatMap((group) => someOf(someOf(group, 8).flatMap(casesAt), 8)),
    ...someOf(oncePerField(places).flatMap(casesAt), isSoak ? 8_000 : 200),
  ];
}

function blanksOf({ type, holds }: Field): readonly Json[] {
  if (holds !== "one") return [null, holds === "list" ? [] : {}];
  const zeros: Readonly<Record<string, Json>> = { string: "", bool: false, int32: 0, int64: 0 };
  return [null, zeros[type] ?? (jsonFieldsOf(type) === undefined ? null : {})];
}

/** Every struct with nothing but what it needs, every telling value, and a sample of the rest. */
function defaultCases(all: readonly Place[]): readonly Case[] {
  // A create drops the status. The other places accept less than others of the same type.
  const isIgnored =
    /^(?!Node\.)\w+\.status|\.ephemeralContainers|\.inlineVolumeSpec\.|\.initContainers\.(?!resources)/;
  const places = all.filter((place) => isStored(place.kind) && !isIgnored.test(labelOf(place)));
  const likely = (place: Place): Case => ({
    place,
    value: jsonFieldsOf(place.field.type)
      ? undefined
      : holding(place.field, likelyItemOf(place.field)),
  });
  const telling = (place: Place): readonly Case[] =>
    (tellingValues[`${place.owner.split(".").at(-1)}.${place.field.name}`] ?? []).map((value) => ({
      place,
      value,
    }));
  const others = (place: Place): readonly Case[] => [
    likely(place),
    ...blanksOf(place.field).map((value) => ({ place, value })),
    ...edgeCasesAt(place),
  ];
  const fields = oncePerField(places);
  const structs = (isSoak ? places : fields).filter(({ field }) => jsonFieldsOf(field.type));
  return [
    ...places.filter(({ path }) => path.length === 1).map(likely),
    ...structs.map(likely),
    ...places.filter(({ path }) => isSoak || path.length <= 3).flatMap(telling),
    ...fields.flatMap(telling),
    ...someOf(fields.flatMap(others), isSoak ? 8_000 : 500),
  ];
}

function* differencesOf(
  path: string,
  here: Json | undefined,
  cluster: Json | undefined,
): Generator<Mismatch> {
  if (isObject(here) && isObject(cluster)) {
    for (const name of Object.keys({ ...here, ...cluster }))
      yield* differencesOf(`${path}.${name}`, here[name], cluster[name]);
  } else if (isList(here) && isList(cluster) && here.length === cluster.length) {
    for (const [index, item] of here.entries()) yield* differencesOf(path, item, cluster[index]);
  } else if (!isSame(here, cluster)) yield { path, here, cluster };
}

/** Runs the cases, and describes the differences that are not intended, one for each path. */
async function unintended(
  cases: readonly Case[],
  run: (one: Case) => Promise<Iterable<Mismatch>>,
): Promise<readonly string[]> {
  const found = new Map<string, string>();
  const queue = cases.values();
  const work = async (): Promise<void> => {
    for (const one of queue) {
      for (const { path, here, cluster } of await run(one)) {
        const difference = { path, here, cluster, sent: one.value, type: one.place.field.type };
        if (intendedDifferences.some(({ applies }) => applies(difference))) continue;
        const cause = `${labelOf(one.place)} = ${JSON.stringify(one.value) ?? "the least"}`;
        const answers = `${JSON.stringify(here)} here, ${JSON.stringify(cluster)} on a cluster`;
        found.set(path, `${path}: ${answers}, for ${cause}`);
      }
    }
  };
  await Promise.all(Array.from({ length: requestsInFlight }, work));
  return [...found.values()].sort();
}

function dryRun(client: Client, kind: Kind, object: JsonObject): Promise<Reply> {
  const body = { apiVersion: apiVersionOf(kind), kind: kind.kind, ...object };
  return client.send("POST", `${collectionOf(kind)}?dryRun=All`, body);
}

export function generatedTests(simulated: Client, real: Client): void {
  const places = creatableKinds.flatMap((kind) => [...placesIn(kind)]);

  test("refuse the same values in their decoders", { timeout }, async () => {
    const outcomeOf = ({ status, body }: Reply): string => {
      if (status >= 500) return `failed: ${JSON.stringify(body["message"])}`;
      const isUndecodable = /cannot be handled as|cannot parse the request/.test(
        JSON.stringify(body),
      );
      return status === 400 && isUndecodable ? "refused" : "decoded";
    };
    const found = await unintended(decoderCases(places), async ({ place, value }) => {
      const { kind, path } = place;
      const object = withValue({ metadata: { name: "generated" } }, path, value, () => ({}));
      const [here, cluster] = await Promise.all([
        dryRun(simulated, kind, object),
        dryRun(real, kind, object),
      ]);
      // The real server also fails for some objects that it has decoded.
      const expected = cluster.status >= 500 ? "decoded" : outcomeOf(cluster);
      return differencesOf(labelOf(place), outcomeOf(here), expected);
    });
    expect(found).toEqual([]);
  });

  test("give the same defaults to what a cluster accepts", { timeout }, async () => {
    const compared = new Set<Kind>();
    const found = await unintended(defaultCases(places), async ({ place, value }) => {
      const { kind, path } = place;
      let object = withValue(validObjectOf(kind), path, value, ({ type }) => leastStructOf(type));
      let cluster = await dryRun(real, kind, object);
      for (let round = 0; round < maxRepairs && cluster.status === 422; round++) {
        const next = repaired(object, typeName(kind), cluster.body);
        if (next === undefined) break;
        object = next;
        cluster = await dryRun(real, kind, object);
      }
      if (cluster.status !== 201) return [];
      compared.add(kind);
      const here = await dryRun(simulated, kind, object);
      if (here.status === 201) return differencesOf(kind.kind, here.body, cluster.body);
      return differencesOf(
        labelOf(place),
        `refused: ${JSON.stringify(here.body["message"])}`,
        "accepted",
      );
    });
    const missed = creatableKinds.filter((kind) => isStored(kind) && !compared.has(kind));
    expect(missed.map(({ kind }) => kind)).toEqual([]);
    expect(found).toEqual([]);
  });
}
