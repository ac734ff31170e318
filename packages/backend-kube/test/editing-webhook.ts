/** A mutating webhook that edits objects only when they are created. */

import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { ControlPlane } from "@engenho/testbed";
import { afterAll, vi } from "vitest";
import { certificate } from "./certificate.ts";
import { requester } from "./request.ts";

const editsKey = "tests.engenho.dev/edits";

/** Metadata that makes the webhook set the value at each JSON pointer. Null removes it. */
export function editedAt(edits: Readonly<Record<string, unknown>>): object {
  return { labels: { edited: "yes" }, annotations: { [editsKey]: JSON.stringify(edits) } };
}

/** Resolves when the cluster calls it. It runs until the end of the file. */
export async function startEditingWebhook(plane: ControlPlane): Promise<void> {
  const { key, cert } = await certificate();
  // The apiserver does not repeat a call that crosses the close of an idle connection.
  const server = createServer({ key, cert, keepAliveTimeout: 0 }, (request, response) => {
    void text(request).then((review) => {
      response.setHeader("content-type", "application/json");
      response.end(JSON.stringify(answer(review)));
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });
  const request = requester(plane);
  const { port } = server.address() as AddressInfo;
  const webhook = {
    name: "edits.engenho.dev",
    clientConfig: { url: `https://127.0.0.1:${port}/`, caBundle: btoa(cert) },
    objectSelector: { matchLabels: { edited: "yes" } },
    rules: [{ operations: ["CREATE"], apiGroups: ["*"], apiVersions: ["*"], resources: ["*"] }],
    sideEffects: "None",
    admissionReviewVersions: ["v1"],
    timeoutSeconds: 30,
  };
  await request("POST", "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations", {
    metadata: { name: "edits" },
    webhooks: [webhook],
  });
  const probe = { metadata: { name: "probe", ...editedAt({ "/data/a": "2" }) }, data: { a: "1" } };
  const path = "/api/v1/namespaces/default/configmaps?dryRun=All";
  await vi.waitUntil(
    async () => (await request<typeof probe>("POST", path, probe)).data.a === "2",
    120_000,
  );
}

function answer(review: string): object {
  const { uid, object } = JSON.parse(review).request;
  const edits = Object.entries(JSON.parse(object.metadata.annotations[editsKey]));
  const patch = edits.map(([path, value]) =>
    value === null ? { op: "remove", path } : { op: "add", path, value },
  );
  const response = {
    uid,
    allowed: true,
    patchType: "JSONPatch",
    patch: btoa(JSON.stringify(patch)),
  };
  return { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", response };
}
