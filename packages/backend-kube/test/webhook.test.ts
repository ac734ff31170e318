/** An admission webhook that changes or rejects applied objects. */

import { once } from "node:events";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { afterAll, describe, expect, test } from "vitest";
import { certificate } from "./certificate.ts";
import { requesterOf, configMap, controlPlane, failureOf, open, refOf, textOf } from "./support.ts";

const plane = await controlPlane();

/** Adds a label, replaces the value `old`, makes `frozen` mutable, and rejects `bad`. */
function answer(review: {
  readonly request: {
    readonly uid: string;
    readonly object: { readonly data?: { readonly value?: string } };
  };
}): unknown {
  const { uid, object } = review.request;
  const value = object.data?.value;
  const patch = [
    { op: "add", path: "/metadata/labels/checked", value: "yes" },
    ...(value === "old" ? [{ op: "replace", path: "/data/value", value: "new" }] : []),
    ...(value === "frozen" ? [{ op: "replace", path: "/immutable", value: false }] : []),
  ];
  const response =
    value === "bad"
      ? { uid, allowed: false, status: { message: "no such price" } }
      : { uid, allowed: true, patchType: "JSONPatch", patch: btoa(JSON.stringify(patch)) };
  return { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", response };
}

async function serve(key: string, cert: string): Promise<Server> {
  const server = createServer({ key, cert }, (request, response) => {
    const chunks: Buffer[] = [];
    request.on("data", (chunk: Buffer) => void chunks.push(chunk));
    request.on("end", () => {
      response.setHeader("content-type", "application/json");
      response.end(JSON.stringify(answer(JSON.parse(Buffer.concat(chunks).toString()))));
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });
  return server;
}

describe.skipIf(plane === undefined)("a webhook", () => {
  if (plane === undefined) return;

  test("has its changes shown by get, and its rejections reported", async () => {
    const { key, cert } = await certificate();
    const { port } = (await serve(key, cert)).address() as AddressInfo;
    await requesterOf(plane)(
      "POST",
      "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations",
      {
        metadata: { name: "tests" },
        webhooks: [
          {
            name: "tests.engenho.dev",
            clientConfig: { url: `https://127.0.0.1:${port}/`, caBundle: btoa(cert) },
            rules: [
              {
                operations: ["CREATE", "UPDATE"],
                apiGroups: [""],
                apiVersions: ["v1"],
                resources: ["configmaps"],
              },
            ],
            sideEffects: "None",
            admissionReviewVersions: ["v1"],
          },
        ],
      },
    );
    const [store, other] = [await open(plane), await open(plane)];
    // The server starts to call the webhook after a short delay.
    let probes = 0;
    await expect
      .poll(() =>
        store
          .apply("yaml", configMap(`probe-${probes++}`, "bad"))
          .then(String, (error) => error.code),
      )
      .toBe("invalid_manifest");
    expect(await failureOf(store.apply("yaml", configMap("refused", "bad")))).toMatchObject({
      outcome: "none",
      reason: expect.stringContaining("no such price"),
    });
    // A label that the webhook adds does not count as an edit.
    await store.apply("yaml", configMap("kept", "1"));
    expect(await textOf(store, refOf("kept"))).toBe(
      new TextDecoder().decode(configMap("kept", "1")),
    );
    const { revision } = await store.apply("yaml", configMap("changed", "old"));
    for (const handle of [store, other]) {
      const shown = await handle.get(refOf("changed"), "json");
      expect(shown.revision).toBe(revision);
      expect(JSON.parse(new TextDecoder().decode(shown.body)).data.value).toBe("new");
    }
    await store.delete(refOf("changed"), { ifRevision: revision });
    await store.apply(
      "yaml",
      Buffer.concat([configMap("frozen", "frozen"), Buffer.from("immutable: true")]),
    );
    expect(await textOf(store, refOf("frozen"))).toContain("immutable: false");
  });
});
