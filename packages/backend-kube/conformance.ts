/** The conformance subject for the Kubernetes backend, on a real kube-apiserver. */

import { createHash } from "node:crypto";
import { Agent } from "node:https";
import { defineSubject, samplesFrom, type StoreContext, type Subject } from "@engenho/conformance";
import { createAdapterRegistry, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { etcd, findServer, kubeApiserver, startControlPlane } from "@engenho/testbed";
import type { KubeBackendOptions } from "./src/index.ts";
import type { KubeObject } from "./src/objects/kube-object.ts";
import { placeOf } from "./src/objects/kube-object.ts";
import { envelopeKey, storeLabel } from "./src/objects/marks.ts";
import { openKubeBackend } from "./src/open-kube-backend.ts";
import { type SendRequest, type RequestTarget, requester } from "./test/request.ts";
import { defineKinds, groupOfTests } from "./test/kinds.ts";

/** Passes the endpoint, token and CA of the running server to child processes. */
const variable = "ENGENHO_KUBE_SERVER";

// Started before any requirement runs, so that it is not reported as a leak. It ends with this
// process.
const server = JSON.parse((process.env[variable] ??= await startServer())) as RequestTarget;

const serverUrl = new URL(server.endpoint);
const direct = { host: serverUrl.hostname, port: Number(serverUrl.port) };

/** One built-in, one namespaced custom and one cluster-scoped custom kind. */
const kinds: Readonly<Record<string, string>> = {
  ConfigMap: "/api/v1",
  [`Memo.${groupOfTests}`]: `/apis/${groupOfTests}/v1`,
  [`Place.${groupOfTests}`]: `/apis/${groupOfTests}/v1`,
};

const registry = createAdapterRegistry();

/** A subject that opens its stores with these options. */
export function kubeSubject(
  name: string,
  options: Pick<KubeBackendOptions, "kinds" | "reads"> = {},
): Subject {
  const open = (context: StoreContext): Promise<StoreBackend> => {
    const store = storeOf(context);
    const { token: bearerToken, ca } = server;
    // The server's certificate is for 127.0.0.1, so it is also valid through the relay.
    const { host, port } = context.endpoint ?? direct;
    const endpoint = `https://${host}:${port}`;
    const access = { endpoint, bearerToken, tls: { ca } };
    const held = { kinds: Object.keys(kinds), createNamespaces: true, timeoutMs: 60_000 };
    return openKubeBackend({ ...access, ...held, ...options, store }, { prefix: `${store}-` });
  };
  return defineSubject({
    name,
    open,
    reopen: open,
    endpoint: direct,
    async crash(context, survivor) {
      // A TLS handshake costs more than a request, so the connection is reused.
      const agent = new Agent({ keepAlive: true });
      try {
        await copyObjects(requester(server, agent), storeOf(context), storeOf(survivor));
      } finally {
        agent.destroy();
      }
      return open(survivor);
    },
    damage: { truncate },
    samples: samplesFrom(new URL("../../examples/manifests", import.meta.url)).filter(
      ({ format, body }) => {
        const { kind } = registry.find(format)?.reference(body) ?? { kind: "" };
        return Object.hasOwn(kinds, kind);
      },
    ),
  });
}

export default { ...kubeSubject("kube-apiserver"), module: import.meta.url };

async function startServer(): Promise<string> {
  const found = { server: await findServer(kubeApiserver), etcd: await findServer(etcd) };
  const { endpoint, token, ca } = await startControlPlane(found);
  await defineKinds(requester({ endpoint, token, ca }));
  return JSON.stringify({ endpoint, token, ca });
}

/** The suite identifies a store by its directory. */
function storeOf({ directory }: StoreContext): string {
  return `s${createHash("sha256").update(directory).digest("hex").slice(0, 12)}`;
}

/**
 * Makes the crash image: a client's crash leaves what the server has, so this copies one store's
 * objects to another.
 */
async function copyObjects(request: SendRequest, from: string, to: string): Promise<void> {
  for (const [kind, root] of Object.entries(kinds)) {
    const plural = `${kind.split(".")[0]?.toLowerCase()}s`;
    const version = root.split("/").slice(2).join("/");
    const type = { apiVersion: version, kind: kind.split(".")[0] };
    const { items } = await request<{ readonly items: readonly KubeObject[] }>(
      "GET",
      `${root}/${plural}?labelSelector=${storeLabel}=${from}`,
    );
    for (const item of items) {
      const { name, namespace, annotations = {} } = item.metadata;
      const place = { name: renamed(name, from, to), namespace: renamed(namespace, from, to) };
      if (place.namespace !== undefined)
        await request("POST", "/api/v1/namespaces", { metadata: { name: place.namespace } }, [409]);
      const space = place.namespace === undefined ? "" : `/namespaces/${place.namespace}`;
      const labels = { [storeLabel]: to };
      await request(
        "PATCH",
        `${root}${space}/${plural}/${place.name}?fieldManager=engenho&force=true`,
        { ...item, ...type, metadata: { ...place, labels, annotations } },
      );
    }
  }
}

function renamed<Text extends string | undefined>(text: Text, from: string, to: string): Text {
  return text?.replace(`${from}-`, `${to}-`) as Text;
}

/** Corrupts a resource by cutting its envelope annotation in half. */
async function truncate(context: StoreContext, ref: ResourceRef): Promise<void> {
  const request = requester(server);
  const { name, namespace } = placeOf(ref, `${storeOf(context)}-`);
  const plural = `${ref.kind.split(".")[0]?.toLowerCase()}s`;
  const root = kinds[ref.kind];
  const space = namespace === undefined ? "" : `/namespaces/${namespace}`;
  const path = `${root}${space}/${plural}/${name}`;
  const { metadata } = await request<KubeObject>("GET", path);
  const applied = metadata.annotations?.[envelopeKey] ?? "";
  const cut = { [envelopeKey]: applied.slice(0, applied.length / 2) };
  await request(
    "PATCH",
    path,
    { metadata: { annotations: cut } },
    [],
    "application/merge-patch+json",
  );
}
