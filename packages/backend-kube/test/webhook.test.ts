/** An admission webhook that changes or rejects applied objects, or never answers. */

import { once } from "node:events";
import { createServer, type Server } from "node:https";
import { type AddressInfo, createServer as createTcpServer } from "node:net";
import { startRelay } from "@engenho/conformance";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { createKubeBackend } from "../src/index.ts";
import { certificate } from "./certificate.ts";
import {
  requesterOf,
  configMap,
  controlPlane,
  failureOf,
  json,
  open,
  refOf,
  textOf,
} from "./support.ts";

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
  // The apiserver does not repeat a call that crosses the close of an idle connection.
  const server = createServer({ key, cert, keepAliveTimeout: 0 }, (request, response) => {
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

  test("that is silent and ignored delays a write, unless the write has a reason to end", async () => {
    let calls = 0;
    const silent = createTcpServer((socket) => {
      calls++;
      socket.on("error", () => {}).resume();
    });
    await once(silent.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void silent.close());
    const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    const webhook = {
      name: "silent.engenho.dev",
      clientConfig: { url: `https://127.0.0.1:${(silent.address() as AddressInfo).port}/` },
      rules: [{ operations: ["*"], apiGroups: [""], apiVersions: ["v1"], resources: ["secrets"] }],
      failurePolicy: "Ignore",
      sideEffects: "None",
      admissionReviewVersions: ["v1"],
    };
    const relay = await startRelay({
      host: "127.0.0.1",
      port: Number(new URL(plane.endpoint).port),
    });
    onTestFinished(() => relay.close());
    const options = { bearerToken: plane.token, tls: { ca: plane.ca }, kinds: ["Secret"] };
    await using patient = await createKubeBackend({ ...options, endpoint: plane.endpoint });
    await using relayed = await createKubeBackend({
      ...options,
      endpoint: `https://127.0.0.1:${relay.port}`,
    });
    const hasty = await open(plane, { timeoutMs: 8_000 });
    const secret = (name: string) =>
      json({ apiVersion: "v1", kind: "Secret", metadata: { name, namespace: "default" } });
    await requesterOf(plane)("POST", path, { metadata: { name: "silent" }, webhooks: [webhook] });

    // The server starts to call the webhook after a short delay.
    const held = once(silent, "connection");
    let onDeadConnection: Promise<unknown> | undefined;
    const isHeld = (): boolean => calls > 0;
    for (let probe = 0; !isHeld(); probe++) {
      onDeadConnection = relayed.apply("json", secret(`probe-${probe}`));
      await Promise.race([held, onDeadConnection]);
    }
    relay.silence();
    const results = await Promise.allSettled([
      patient.apply("json", secret("default")),
      hasty.apply("json", secret("timeout")),
      patient.apply("json", secret("signal"), { signal: AbortSignal.timeout(1_000) }),
      onDeadConnection,
    ]);
    expect(results).toMatchObject([
      { value: { operation: "created" } },
      { reason: { code: "timeout" } },
      { reason: { code: "aborted" } },
      // A write that had waited for its time limit would be a `timeout`.
      { reason: { code: "unavailable", outcome: "unknown" } },
    ]);
  });
});
