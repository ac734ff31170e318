/**
 * A real kube-apiserver and its controllers on a mix, through `engenho serve`. The tests share one
 * cluster, in order.
 */

import { once } from "node:events";
import { rename, writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { createKubeApi } from "@engenho/kube-face";
import {
  freePorts,
  kubeApiserver,
  kubeControllerManager,
  openWorkspace,
  serverForTests,
  type ServerProcess,
  startControlPlaneOn,
  type Workspace,
} from "@engenho/testbed";
import { afterAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { openStore } from "../src/open/open-store.ts";
import { selfSignedCertificate } from "../src/server/self-signed-certificate.ts";
import { Api, type ApiObject, patiently, startFace, writeCertificate } from "./real-plane.ts";
import { engenho, names } from "./support.ts";

const server = await serverForTests(kubeApiserver);
const controllers = await serverForTests(kubeControllerManager);

const kills = Array.from({ length: process.env["SOAK"] === "true" ? 10 : 1 }, (_, at) => at + 1);

const shop = "/api/v1/namespaces/shop";
const widgets = "/apis/example.com/v1/namespaces/shop/widgets";
const definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

/** Stored through the simulated API, before kube-apiserver first starts. */
const seed = `
{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }
---
{ apiVersion: v1, kind: Namespace, metadata: { name: old } }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: shop }
spec: { type: NodePort, ports: [{ port: 80 }] }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: gadgets.example.com }
spec:
  group: example.com
  scope: Cluster
  names: { kind: Gadget, plural: gadgets }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
---
{ apiVersion: example.com/v1, kind: Gadget, metadata: { name: first } }
`;

const clusterFile = (port: number): string => `
faces:
  - name: plane
    protocol: etcd
    port: ${port}
    tls-cert: ./etcd.pem
    tls-key: ./etcd.key
    client-ca: ./etcd.pem
    store:
      routes:
        - kinds: [Event]
          store: "memory:"
        - kinds: [Secret, Widget.example.com]
          store: ./special
        - namespaces: [shop]
          store: dir:./shop?journal=true
      otherwise: dir:./rest?journal=true
`;

const widgetDefinition = {
  metadata: { name: "widgets.example.com" },
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Widget", plural: "widgets" },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        additionalPrinterColumns: [{ name: "Size", type: "integer", jsonPath: ".size" }],
        schema: { openAPIV3Schema: { type: "object", properties: { size: { type: "integer" } } } },
      },
    ],
  },
};

function widget(name: string, size: unknown): object {
  return { apiVersion: "example.com/v1", kind: "Widget", metadata: { name }, size };
}

function configMap(name: string, labels = {}): object {
  return { metadata: { name, labels }, data: { name } };
}

describe.skipIf(server === undefined || controllers === undefined)(
  "Kubernetes",
  { timeout: 400_000 },
  () => {
    let workspace: Workspace;
    let plane: Awaited<ReturnType<typeof startControlPlaneOn>>;
    let face: ServerProcess;
    let admin: Api;
    let simulatedService: ApiObject;
    const file = (name: string): string => join(workspace.directory, name);

    async function stopFace(signal: NodeJS.Signals): Promise<void> {
      face.signal(signal);
      await face.ended;
    }

    async function startAgain(): Promise<void> {
      face = (await startFace(workspace, [file("cluster.yaml")])).process;
    }

    // Without a cluster, the later tests would wait out their polls before any error is shown.
    beforeEach(({ task }) => {
      const isFirst = task === task.suite?.tasks[0];
      if (!isFirst && admin === undefined) throw new Error("the first test started no cluster");
    });

    test("starts, with TLS, on a store that the simulated API has filled", async () => {
      if (server === undefined || controllers === undefined) return;
      workspace = await openWorkspace();
      const [port = 0] = await freePorts(1);
      await writeFile(file("cluster.yaml"), clusterFile(port));
      const { apiServerFlags } = writeCertificate(workspace.directory);
      const store = file("cluster.yaml");
      await writeFile(file("seed.yaml"), seed);
      const applied = await engenho("apply", "-f", file("seed.yaml"), "-s", store);
      expect(applied).toMatchObject({ status: 0 });
      const shown = await engenho("get", "svc", "web", "-n", "shop", "-o", "json", "-s", store);
      simulatedService = JSON.parse(shown.stdout);

      const started = await startFace(workspace, [store]);
      face = started.process;
      const flags = [
        ...started.flags,
        ...apiServerFlags,
        "--event-ttl=3s",
        "--lease-reuse-duration-seconds=1",
      ];
      plane = await startControlPlaneOn(flags, { server, controllers });
      admin = new Api(plane, plane.token);
    });

    afterAll(async () => {
      await plane?.close();
      await workspace?.close();
    });

    test("serves what the simulated API stored", async () => {
      const service = await admin.get(`${shop}/services/web`);
      const { clusterIP, ports } = simulatedService.spec ?? {};
      expect(service.metadata.uid).toBe(simulatedService.metadata.uid);
      expect(service.spec).toMatchObject({ clusterIP, ports });
      const addresses = () => admin.names("/apis/networking.k8s.io/v1/ipaddresses");
      await expect.poll(addresses, patiently).toContain(clusterIP);
      const gadgets = () => admin.names("/apis/example.com/v1/gadgets");
      await expect.poll(gadgets, patiently).toEqual(["first"]);
      await admin.send("DELETE", "/api/v1/namespaces/old");
      await expect.poll(() => admin.names("/api/v1/namespaces"), patiently).not.toContain("old");
    });

    test("refuses a user until RBAC allows it", async () => {
      const guest = new Api(plane, plane.guestToken);
      const list = async () => (await guest.send("GET", `${shop}/configmaps`)).code;
      expect(await list()).toBe(403);
      await admin.create("/apis/rbac.authorization.k8s.io/v1/namespaces/shop/rolebindings", {
        metadata: { name: "guest" },
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "view" },
        subjects: [{ apiGroup: "rbac.authorization.k8s.io", kind: "User", name: "guest" }],
      });
      await expect.poll(list, patiently).toBe(200);
      expect((await guest.send("GET", `${shop}/secrets`)).code).toBe(403);
    });

    test("lets a validating webhook refuse an object", async () => {
      const tls = selfSignedCertificate(["127.0.0.1"]);
      // The apiserver does not repeat a call that crosses the close of an idle connection.
      const webhook = createServer({ ...tls, keepAliveTimeout: 0 }, (request, response) => {
        void json(request).then((review) => {
          const { uid } = (review as { request: { uid: string } }).request;
          const verdict = { uid, allowed: false, status: { message: "not in this shop" } };
          response.setHeader("content-type", "application/json");
          response.end(JSON.stringify({ ...(review as object), response: verdict }));
        });
      });
      await once(webhook.listen(0, "127.0.0.1"), "listening");
      onTestFinished(() => webhook.close().closeAllConnections());
      const url = `https://127.0.0.1:${(webhook.address() as AddressInfo).port}`;
      await admin.create("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", {
        metadata: { name: "refuse" },
        webhooks: [
          {
            name: "refuse.example.com",
            clientConfig: { url, caBundle: Buffer.from(tls.cert).toString("base64") },
            objectSelector: { matchLabels: { checked: "yes" } },
            rules: [
              {
                apiGroups: [""],
                apiVersions: ["v1"],
                operations: ["CREATE"],
                resources: ["configmaps"],
              },
            ],
            sideEffects: "None",
            admissionReviewVersions: ["v1"],
          },
        ],
      });
      const refusal = async (query: string): Promise<string | undefined> => {
        const object = configMap("checked", { checked: "yes" });
        return (await admin.send("POST", `${shop}/configmaps${query}`, object)).body.message;
      };
      await expect.poll(() => refusal("?dryRun=All"), patiently).toContain("not in this shop");
      expect(await refusal("")).toContain("not in this shop");
      expect(await admin.names(`${shop}/configmaps`)).not.toContain("checked");
    });

    test("makes Pods for a Deployment", async () => {
      const labels = { app: "web" };
      const containers = [{ name: "web", image: "example.com/web" }];
      await admin.create("/apis/apps/v1/namespaces/shop/deployments", {
        metadata: { name: "web" },
        spec: {
          replicas: 3,
          selector: { matchLabels: labels },
          template: { metadata: { labels }, spec: { containers } },
        },
      });
      await expect.poll(() => admin.names(`${shop}/pods`), patiently).toHaveLength(3);
    });

    test("expires an Event", async () => {
      const involvedObject = { kind: "Service", namespace: "shop", name: "web" };
      await admin.create(`${shop}/events`, { metadata: { name: "brief" }, involvedObject });
      const read = async () => (await admin.send("GET", `${shop}/events/brief`)).code;
      await expect.poll(read, patiently).toBe(404);
    });

    test("continues a paged list and a watch from where they began", async () => {
      const secrets = `${shop}/secrets`;
      const create = (name: string) => admin.create(secrets, { metadata: { name } });
      for (const name of ["a", "b", "d", "e", "g"]) await create(name);
      let page = await admin.get(`${secrets}?limit=2`);
      const { resourceVersion } = page.metadata;
      await create("c");
      await admin.send("DELETE", `${secrets}/d`);
      await admin.send("PATCH", `${secrets}/e`, { metadata: { labels: { changed: "yes" } } });
      const listed = [...page.items];
      while (page.metadata.continue !== undefined) {
        page = await admin.get(`${secrets}?limit=2&continue=${page.metadata.continue}`);
        listed.push(...page.items);
      }
      expect(listed.map(({ metadata }) => metadata.name)).toEqual(["a", "b", "d", "e", "g"]);
      const events = await admin.watch(secrets, resourceVersion, 3);
      expect(events).toEqual(["ADDED c", "DELETED d", "MODIFIED e"]);
    });

    test("serves a custom kind", async () => {
      await admin.create(definitions, widgetDefinition);
      const create = async () => (await admin.send("POST", widgets, widget("one", 7))).code;
      await expect.poll(create, patiently).toBe(201);
      expect(await admin.names(widgets)).toEqual(["one"]);
    });

    const acknowledged = new Map<string, string>();

    // One test for each kill, so that the soak's kills do not share a time limit.
    test.for(kills)("takes writes again after kill %i of the face under load", async (kill) => {
      let isWriting = true;
      const write = async (writer: number): Promise<void> => {
        // The writers use two parts of the mix.
        const namespace = writer % 2 === 0 ? "shop" : "default";
        for (let round = 0; isWriting; round++) {
          const name = `load-${kill}-${writer}-${round}`;
          const path = `/api/v1/namespaces/${namespace}/configmaps`;
          const { code, body } = await admin.send("POST", path, configMap(name));
          if (code === 201) acknowledged.set(name, body.metadata.resourceVersion);
        }
      };
      const writers = Array.from({ length: 8 }, (_, writer) => write(writer));
      const moreWrites = async (): Promise<void> => {
        const wanted = acknowledged.size + 60;
        await expect
          .poll(() => acknowledged.size, { ...patiently, interval: 5 })
          .toBeGreaterThan(wanted);
      };
      try {
        await moreWrites();
        await stopFace("SIGKILL");
        await startAgain();
        await moreWrites();
      } finally {
        isWriting = false;
        await Promise.all(writers);
      }
    });

    test("has lost no acknowledged write in those kills, and its controllers recover", async () => {
      expect(acknowledged.size).toBeGreaterThan(0);
      const stored = async (): Promise<Record<string, string>> => {
        const { items } = await admin.get("/api/v1/configmaps");
        return Object.fromEntries(
          items.map(({ metadata }) => [metadata.name, metadata.resourceVersion]),
        );
      };
      await expect.poll(stored, patiently).toMatchObject(Object.fromEntries(acknowledged));
      const scale = { spec: { replicas: 4 } };
      const path = "/apis/apps/v1/namespaces/shop/deployments/web";
      await expect
        .poll(async () => (await admin.send("PATCH", path, scale)).code, patiently)
        .toBe(200);
      await expect.poll(() => admin.names(`${shop}/pods`), patiently).toHaveLength(4);
    });

    test("goes back to a snapshot while it runs, and its revisions do not", async () => {
      await stopFace("SIGTERM");
      const saved = await engenho("snapshot", file("cluster.yaml"), file("saved"));
      expect(saved).toMatchObject({ status: 0 });
      await startAgain();
      const create = (name: string) => admin.send("POST", `${shop}/configmaps`, configMap(name));
      await expect.poll(async () => (await create("later")).code, patiently).toBeOneOf([201, 409]);
      const later = await admin.get(`${shop}/configmaps/later`);
      // This list comes from kube-apiserver's cache.
      const cached = () => admin.names(`${shop}/configmaps?resourceVersion=0`);
      await expect.poll(cached, patiently).toContain("later");

      await stopFace("SIGTERM");
      const restored = await engenho("restore", file("cluster.yaml"), file("saved"), "--replace");
      expect(restored).toMatchObject({ status: 0 });
      await startAgain();
      await expect.poll(cached, patiently).not.toContain("later");
      const { metadata } = await admin.get(`${shop}/configmaps`);
      expect(BigInt(metadata.resourceVersion)).toBeGreaterThan(
        BigInt(later.metadata.resourceVersion),
      );
    });

    test("deletes nothing while the owners' part is missing, and is whole once it is back", async () => {
      const dependentOf = async (name: string): Promise<void> => {
        const owner = await admin.create(`${shop}/secrets`, { metadata: { name } });
        const ownerReferences = [
          { apiVersion: "v1", kind: "Secret", name, uid: owner.metadata.uid },
        ];
        await admin.create(`${shop}/configmaps`, { metadata: { name, ownerReferences } });
      };
      const list = async () => (await admin.send("GET", `${shop}/secrets?limit=500`)).code;
      await expect.poll(list, patiently).toBe(200);
      await dependentOf("kept");
      await dependentOf("collected");
      await stopFace("SIGTERM");
      await rename(file("special"), file("unmounted"));
      expect(await engenho("serve", file("cluster.yaml"))).toMatchObject({
        status: 1,
        stderr: expect.stringContaining("./special is missing"),
      });
      await rename(file("unmounted"), file("special"));
      await startAgain();

      // Once the collector has deleted one dependent, it has had its chance at the other.
      const remove = async () => (await admin.send("DELETE", `${shop}/secrets/collected`)).code;
      await expect.poll(remove, patiently).toBeOneOf([200, 404]);
      await expect
        .poll(() => admin.names(`${shop}/configmaps`), patiently)
        .not.toContain("collected");
      expect(await admin.names(`${shop}/configmaps`)).toContain("kept");
      // A list gets 429 until kube-apiserver has rebuilt this kind's cache. A get reads the store.
      expect((await admin.send("GET", `${shop}/secrets/kept`)).code).toBe(200);
    });

    test("leaves ordinary manifests in the right parts, which the simulated API serves", async () => {
      await stopFace("SIGTERM");
      expect(await names("secrets", file("special"))).toContain("secret/a");
      expect(await names("deployments", `dir:${file("shop")}?journal=true`)).toBe(
        "deployment.apps/web",
      );
      const table = await engenho("get", "widgets", "-n", "shop", "-s", file("cluster.yaml"));
      expect(table.stdout).toMatch(/^NAME +SIZE\none +7$/);

      await using store = await openStore(file("cluster.yaml"));
      const others = await store.list("EtcdKey.engenho.dev", undefined, "native");
      for (const { ref } of others.items)
        expect(ref.name).toMatch(
          /^(compact_rev_key|registry-(ranges|masterleases|peerserverleases))-/,
        );
      const records = async () =>
        (await store.list("EtcdState.engenho.dev", undefined, "json")).items;
      const before = await records();
      await using api = await createKubeApi(store);
      const post = async (object: object): Promise<number> => {
        const headers = { "content-type": "application/json" };
        return (await api.send(widgets, { method: "POST", headers, body: JSON.stringify(object) }))
          .status;
      };
      expect(await post(widget("invalid", "large"))).toBe(422);
      expect(await post(widget("two", 2))).toBe(201);
      const headers = { "content-type": "application/merge-patch+json" };
      const body = JSON.stringify({ metadata: { labels: { edited: "yes" } } });
      const patched = await api.send(`${definitions}/widgets.example.com`, {
        method: "PATCH",
        headers,
        body,
      });
      expect(patched).toMatchObject({ status: 200 });
      expect(await records()).toEqual(before);
    });

    test("serves the simulated API's changes when the store comes back", async () => {
      await startAgain();
      await expect.poll(() => admin.names(widgets), patiently).toEqual(["one", "two"]);
      expect((await admin.send("POST", widgets, widget("invalid", "large"))).code).toBe(422);
      const service = await admin.get(`${shop}/services/web`);
      expect(service.spec).toMatchObject({ clusterIP: simulatedService.spec?.["clusterIP"] });
    });
  },
);
