/** The Kubernetes backend under judgement, on a real kube-apiserver. */

import { createHash } from "node:crypto";
import { Agent } from "node:https";
import { defineSubject, samplesFrom, type StoreContext, type Subject } from "@engenho/conformance";
import { createAdapterRegistry, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { etcd, findServer, kubeApiserver, startControlPlane } from "@engenho/testbed";
import type { KubeBackendOptions } from "./src/index.ts";
import type { KubeObject } from "./src/objects/kube-object.ts";
import { placeOf } from "./src/objects/kube-object.ts";
import { envelopeKey, storeLabel } from "./src/objects/marks.ts";
import { openWithPrefix } from "./src/open-kube-backend.ts";
import { type Ask, type Asked, asker } from "./test/ask.ts";
import { defineKinds, groupOfTests } from "./test/kinds.ts";

/** Of a server that is there already, for processes that this one starts: endpoint, token and authority. */
const variable = "ENGENHO_KUBE_SERVER";

// Before any requirement runs: the server is no leak of one, and ends with this process.
const server = JSON.parse((process.env[variable] ??= await startServer())) as Asked;

/** Built in and not, with namespaces and without. */
const kinds: Readonly<Record<string, string>> = {
  ConfigMap: "/api/v1",
  [`Memo.${groupOfTests}`]: `/apis/${groupOfTests}/v1`,
  [`Place.${groupOfTests}`]: `/apis/${groupOfTests}/v1`,
};

const registry = createAdapterRegistry();

/** The subject, with options of the backend's. */
export function kubeSubject(
  name: string,
  options: Pick<KubeBackendOptions, "kinds" | "reads"> = {},
): Subject {
  const open = (context: StoreContext): Promise<StoreBackend> => {
    const store = storeOf(context);
    const { endpoint, token: bearerToken, ca } = server;
    const access = { endpoint, bearerToken, tls: { ca } };
    const held = { kinds: Object.keys(kinds), createNamespaces: true, timeoutMs: 60_000 };
    return openWithPrefix({ ...access, ...held, ...options, store }, `${store}-`);
  };
  return defineSubject({
    name,
    open,
    reopen: open,
    async crash(context, survivor) {
      // A handshake costs more than a request.
      const agent = new Agent({ keepAlive: true });
      try {
        await copyObjects(asker(server, agent), storeOf(context), storeOf(survivor));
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
  await defineKinds(asker({ endpoint, token, ca }));
  return JSON.stringify({ endpoint, token, ca });
}

/** A directory stands for a store. */
function storeOf({ directory }: StoreContext): string {
  return `s${createHash("sha256").update(directory).digest("hex").slice(0, 12)}`;
}

/** A sudden end leaves what the server has: the objects of one store, as those of another one. */
async function copyObjects(ask: Ask, from: string, to: string): Promise<void> {
  for (const [kind, root] of Object.entries(kinds)) {
    const plural = `${kind.split(".")[0]?.toLowerCase()}s`;
    const version = root.split("/").slice(2).join("/");
    const type = { apiVersion: version, kind: kind.split(".")[0] };
    const { items } = await ask<{ readonly items: readonly KubeObject[] }>(
      "GET",
      `${root}/${plural}?labelSelector=${storeLabel}=${from}`,
    );
    for (const item of items) {
      const { name, namespace, annotations = {} } = item.metadata;
      const place = { name: renamed(name, from, to), namespace: renamed(namespace, from, to) };
      if (place.namespace !== undefined)
        await ask("POST", "/api/v1/namespaces", { metadata: { name: place.namespace } }, [409]);
      const space = place.namespace === undefined ? "" : `/namespaces/${place.namespace}`;
      const labels = { [storeLabel]: to };
      await ask(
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

/** Leaves half of what the resource's annotation holds. */
async function truncate(context: StoreContext, ref: ResourceRef): Promise<void> {
  const ask = asker(server);
  const { name, namespace } = placeOf(ref, `${storeOf(context)}-`);
  const plural = `${ref.kind.split(".")[0]?.toLowerCase()}s`;
  const root = kinds[ref.kind];
  const space = namespace === undefined ? "" : `/namespaces/${namespace}`;
  const path = `${root}${space}/${plural}/${name}`;
  const { metadata } = await ask<KubeObject>("GET", path);
  const applied = metadata.annotations?.[envelopeKey] ?? "";
  const cut = { [envelopeKey]: applied.slice(0, applied.length / 2) };
  await ask("PATCH", path, { metadata: { annotations: cut } }, [], "application/merge-patch+json");
}
