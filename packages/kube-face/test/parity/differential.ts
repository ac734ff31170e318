/**
 * Random applies, updates and patches from three managers must give the same objects, owners and
 * conflicts on both servers.
 */

import * as fc from "fast-check";
import { beforeAll, expect, test } from "vitest";
import { mergePatch as merged } from "../../src/patches/merge-patch.ts";
import {
  canonicalJson,
  isObject,
  type Json,
  type JsonObject,
  omit,
  pick,
  withMetadata,
} from "../../src/values/json.ts";
import { listAt, objectAt } from "../../src/values/read.ts";
import { jsonPatch, mergePatch, strategicPatch } from "../support.ts";
import { type Client, type Reply, uniqueName } from "./client.ts";
import {
  conditions,
  count,
  gizmoSchema,
  metadata,
  metadataPatch,
  type Subject,
  subjects,
} from "./random-objects.ts";

const seed = Number(process.env["SEED"]);
const numRuns = process.env["SOAK"] === "true" ? 300 : 25;

function stepsFor({ content, directives, subresources }: Subject) {
  const verbs = [
    ...(["apply", "apply", "apply", "apply", "update", "replace", "patch", "json patch"] as const),
    ...(directives === undefined ? [] : (["directives", "directives"] as const)),
    ...subresources.flatMap(
      (name) => [`apply ${name}`, `patch ${name}`, `update ${name}`] as const,
    ),
  ];
  // kube-apiserver answers 500 to some applies to the scale of a custom resource.
  const isCustom = directives === undefined;
  const step = fc.record({
    verb: fc.constantFrom(...verbs.filter((verb) => !isCustom || verb !== "apply scale")),
    manager: fc.constantFrom("a", "b", "c"),
    force: fc.boolean(),
    metadata,
    content,
    metadataPatch,
    directives: directives ?? fc.constant({}),
    conditions,
    replicas: count,
  });
  return fc.array(step, { minLength: 2, maxLength: 10, size: "max" });
}

type Step = ReturnType<typeof stepsFor> extends fc.Arbitrary<(infer Item)[]> ? Item : never;

function collectionOf({ apiVersion, kind }: Subject): string {
  const root = apiVersion === "v1" ? "api" : "apis";
  return `/${root}/${apiVersion}/namespaces/default/${kind.toLowerCase()}s`;
}

async function run(client: Client, subject: Subject, name: string, step: Step): Promise<Reply> {
  const { apiVersion, kind } = subject;
  const { manager, content } = step;
  const path = `${collectionOf(subject)}/${name}`;
  const query = `?fieldManager=${manager}`;
  const applier = `${manager}&force=${step.force}`;
  const whole = { apiVersion, kind, metadata: { name, ...step.metadata }, ...content };
  if (step.verb === "apply") return client.apply(path, applier, whole);
  const { status: code, body: current } = await client.send("GET", path);
  if (code === 404) return client.send("POST", collectionOf(subject) + query, whole);
  const status = { conditions: step.conditions };
  const spec = { replicas: step.replicas };
  const scale = { apiVersion: "autoscaling/v1", kind: "Scale", metadata: { name }, spec };
  const patch = (body: Json, type: string): Promise<Reply> =>
    client.send("PATCH", path + query, body, type);
  const put = (suffix: string, body: JsonObject): Promise<Reply> =>
    client.send("PUT", path + suffix + query, body);
  const requests = {
    update: () => put("", { ...objectAt(merged(current, whole)), ...content }),
    replace: () =>
      put("", withMetadata(whole, pick(objectAt(current, "metadata"), "resourceVersion"))),
    patch: () =>
      patch(
        { metadata: omit(step.metadata, "finalizers"), ...content },
        subject.directives === undefined ? mergePatch : strategicPatch,
      ),
    "json patch": () =>
      patch(
        Object.entries(step.metadata).map(([field, value]) =>
          step.force
            ? { op: "add", path: `/metadata/${field}`, value }
            : { op: "remove", path: `/metadata/${field}` },
        ),
        jsonPatch,
      ),
    directives: () => patch({ metadata: step.metadataPatch, ...step.directives }, strategicPatch),
    "apply scale": () => client.apply(`${path}/scale`, applier, scale),
    "patch scale": () => client.patch(`${path}/scale${query}`, { spec }),
    "update scale": () => put("/scale", scale),
    "apply status": () =>
      client.apply(`${path}/status`, applier, { apiVersion, kind, metadata: { name }, status }),
    "patch status": () => client.patch(`${path}/status${query}`, { status }),
    "update status": () => put("/status", { ...current, status }),
  };
  return requests[step.verb]();
}

/**
 * Drops what differs between any two servers: uids, versions, addresses and times. Entries are
 * ordered by time, so they are sorted.
 */
function comparable(reply: Reply, object: JsonObject): unknown {
  const owners = listAt(object, "metadata", "managedFields")
    .filter(isObject)
    .map((entry) => [
      canonicalJson(pick(entry, "manager", "operation", "subresource")),
      entry["fieldsV1"],
    ]);
  const conflicts = reply.status === 409 ? listAt(reply.body, "details", "causes") : [];
  return {
    status: reply.status,
    conflicts: conflicts.map(canonicalJson).sort(),
    metadata: pick(
      objectAt(object, "metadata"),
      "labels",
      "annotations",
      "finalizers",
      "generation",
    ),
    spec: omit(objectAt(object, "spec"), "clusterIP", "clusterIPs"),
    data: pick(object, "data", "binaryData"),
    conditions: listAt(object, "status", "conditions").map((one) =>
      pick(objectAt(one), "type", "status"),
    ),
    owners: Object.fromEntries(owners),
  };
}

function isUntracked({ status, body }: Reply): boolean {
  return status === 200 && listAt(body, "metadata", "managedFields").length === 0;
}

export function differentialTests(simulated: Client, real: Client): void {
  beforeAll(async () => {
    const scale = { specReplicasPath: ".spec.replicas", statusReplicasPath: ".status.replicas" };
    const version = {
      schema: { openAPIV3Schema: gizmoSchema },
      subresources: { status: {}, scale },
    };
    for (const client of [simulated, real]) await client.define("Gizmo", undefined, version);
  });

  test.each(subjects)(
    "agree on random writes to a $kind",
    { timeout: 900_000 },
    async (subject) => {
      const property = fc.property(stepsFor(subject), async (steps) => {
        const name = uniqueName("random");
        const path = `${collectionOf(subject)}/${name}`;
        for (const step of steps) {
          // This known difference is in looser.ts.
          if (step.verb === "apply" && isUntracked(await real.send("GET", path))) continue;
          const outcome = async (client: Client): Promise<unknown> => {
            const reply = await run(client, subject, name, step);
            return comparable(reply, (await client.send("GET", path)).body);
          };
          const [actual, expected] = await Promise.all([outcome(simulated), outcome(real)]);
          expect(actual, JSON.stringify(step)).toEqual(expected);
        }
        // The real server has only 254 addresses for Services, which a soak would use up.
        if (subject.kind === "Service") {
          await real.patch(path, { metadata: { finalizers: null } });
          await real.send("DELETE", path);
        }
      });
      // Shrinking would send thousands of requests. The first difference shows the step that caused
      // it.
      await fc.assert(property, { seed, numRuns, endOnFailure: true });
    },
  );
}
