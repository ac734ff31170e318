/** Fields that a template has left blank. */

import { expect, test } from "vitest";
import { strategicPatch } from "../support.ts";
import { type Client, pods, podSpec, services, uniqueName } from "./client.ts";

export function blankTests(client: Client): void {
  test("a Service gets the default type", async () => {
    const spec = { type: "", ports: [{ port: 80 }] };
    const service = await client.ok("POST", services, {
      metadata: { name: uniqueName("blank") },
      spec,
    });
    expect(service["spec"]).toMatchObject({ type: "ClusterIP" });
  });

  test("a Pod gets its defaults, and keeps its pull policy when the image changes", async () => {
    const name = uniqueName("blank");
    const livenessProbe = { httpGet: { port: 80, path: null }, timeoutSeconds: 0 };
    const spec = { ...podSpec({ imagePullPolicy: "", livenessProbe }), dnsPolicy: "" };
    await client.ok("POST", pods, { metadata: { name }, spec });
    const patch = { spec: podSpec({ image: "web:latest" }) };
    const pod = await client.ok("PATCH", `${pods}/${name}`, patch, strategicPatch);
    expect(pod["spec"]).toMatchObject({
      dnsPolicy: "ClusterFirst",
      containers: [
        {
          imagePullPolicy: "IfNotPresent",
          livenessProbe: { httpGet: { path: "/" }, timeoutSeconds: 1 },
        },
      ],
    });
  });
}
