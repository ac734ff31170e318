/**
 * Each example manifest has the same result as with `kubectl apply --server-side` on a second
 * server.
 */

import { execFile } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { type BackendError, createAdapterRegistry } from "@engenho/sdk";
import { kubectl, serverForTests } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import type { KubeObject } from "../src/objects/kube-object.ts";
import { requesterOf, controlPlane, open, textOf } from "./support.ts";

const directory = join(import.meta.dirname, "../../../examples/manifests");
const files = globSync("*.{yaml,json}", { cwd: directory }).toSorted();

const ours = await controlPlane();
const theirs = await controlPlane();
const program = await serverForTests(kubectl);
const registry = createAdapterRegistry();

/** Kinds whose definitions these servers lack. */
const notServed = new Set([
  "Cache.data.example.com",
  "Certificate.certs.example.org",
  "Service.serving.knative.dev",
]);

/** The store's marks, and the one kind of label that a Job gets only if it has no labels at all. */
const added = /^engenho\.dev\/|controller-uid$/;

/** The uids that the server generates. */
const uids = /[0-9a-f]{8}-[0-9a-f-]{27}/g;

/** The object without the store's marks and the values that the server allocates. */
function comparable({ metadata, ...rest }: KubeObject): unknown {
  const { labels = {}, annotations = {}, name, namespace } = metadata;
  const own = (marks: object) => Object.entries(marks).filter(([key]) => !added.test(key));
  const spec = { ...(rest["spec"] as Record<string, unknown> | undefined) };
  for (const made of ["clusterIP", "clusterIPs"]) delete spec[made];
  const ports = spec["ports"] as readonly Record<string, unknown>[] | undefined;
  if (ports !== undefined) spec["ports"] = ports.map(({ nodePort: _made, ...port }) => port);
  return {
    ...rest,
    status: undefined,
    spec,
    metadata: { name, namespace, labels: own(labels), annotations: own(annotations) },
  };
}

describe.skipIf(ours === undefined || program === undefined)("a manifest of", () => {
  if (ours === undefined || theirs === undefined || program === undefined) return;
  const config = ["--kubeconfig", theirs.kubeconfig];
  const run = (...args: readonly string[]) =>
    promisify(execFile)(program.path, [...config, ...args]);

  test.for(files)("%s", async (file) => {
    const body = readFileSync(join(directory, file));
    const format = file.endsWith(".json") ? "json" : "yaml";
    const ref = registry.select(format).reference(body);
    const { namespace } = ref;
    if (namespace !== undefined)
      await requesterOf(theirs)(
        "POST",
        "/api/v1/namespaces",
        { metadata: { name: namespace } },
        [409],
      );
    const options = { adopt: true, createNamespaces: true, kinds: [ref.kind] };
    const applying = open(ours, options)
      .then((opened) => opened.apply(format, body))
      .then(
        () => "applied",
        ({ code }: BackendError) => code,
      );
    const isApplied = await run("apply", "--server-side", "-f", join(directory, file)).then(
      () => true,
      () => false,
    );
    const refusal = notServed.has(ref.kind) ? "unsupported" : "invalid_manifest";
    expect(await applying).toBe(isApplied ? "applied" : refusal);
    if (!isApplied) return;
    const store = await open(ours, options);
    expect(await textOf(store, ref, format)).toBe(body.toString());
    const { stdout } = await run(
      "get",
      ref.kind,
      ref.name,
      "--output",
      "json",
      ...(namespace === undefined ? [] : ["--namespace", namespace]),
    );
    const live = (await store.live?.(ref))?.object as unknown as KubeObject;
    const [shown, expected] = [JSON.stringify(live), stdout].map(
      (text) => JSON.parse(text.replaceAll(uids, "")) as KubeObject,
    );
    expect(comparable(shown as KubeObject)).toEqual(comparable(expected as KubeObject));
  });
});
