/** Kubernetes' kinds, reached through a store's Kubernetes API so that everything is as with kubectl. */

import { Readable } from "node:stream";
import type { ReadableStream } from "node:stream/web";
import type { KubeApi, KubeRequest } from "@engenho/kube-face";
import { BackendError } from "@engenho/sdk";
import { UsageError } from "../command.ts";
import { defaultNamespace } from "../open-options.ts";
import type { Kind, KindEvent, Query } from "./kind.ts";

type Fetch = KubeApi["fetch"];

interface Discovery {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly resources: readonly Discovered[];
    }[];
  }[];
}

interface Discovered {
  readonly resource: string;
  readonly singularResource: string;
  readonly responseKind: { readonly kind: string };
  readonly scope: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly verbs: readonly string[];
}

const asDiscovery = {
  headers: { accept: "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList" },
};
const asTable = { headers: { accept: "application/json;as=Table;v=v1;g=meta.k8s.io" } };

export async function kubeKinds(fetch: Fetch): Promise<readonly Kind[]> {
  const documents = await Promise.all(
    ["/api", "/apis"].map((path) => askJson<Discovery>(fetch, path, asDiscovery)),
  );
  return documents
    .flatMap(({ items }) => items)
    .flatMap(({ metadata: { name: group = "" }, versions }) =>
      versions.flatMap(({ version, resources }) =>
        resources
          .filter(({ verbs }) => verbs.includes("update"))
          .map((one) => kubeKind(fetch, group, version, one)),
      ),
    );
}

function kubeKind(fetch: Fetch, group: string, version: string, found: Discovered): Kind {
  const apiVersion = group === "" ? version : `${group}/${version}`;
  const isNamespaced = found.scope === "Namespaced";
  const pathOf = (query: Query, parameters: Record<string, string> = {}): string => {
    const { namespace = defaultNamespace, allNamespaces, name, labels } = query;
    const place = isNamespaced && !allNamespaces ? `namespaces/${segment(namespace)}/` : "";
    const end = name === undefined ? "" : `/${segment(name)}`;
    const search = new URLSearchParams({ ...parameters, ...(labels && { labelSelector: labels }) });
    return `/${group === "" ? "api" : "apis"}/${apiVersion}/${place}${found.resource}${end}?${search.toString()}`;
  };
  const versionAt = async (path: string, request?: KubeRequest): Promise<string> =>
    (await askJson<{ metadata: { resourceVersion: string } }>(fetch, path, request)).metadata
      .resourceVersion;
  return {
    group,
    apiVersion,
    isNamespaced,
    kind: found.responseKind.kind,
    names: [found.resource, found.singularResource, ...(found.shortNames ?? [])],
    categories: found.categories ?? [],
    // Server-side apply: fields that others have set stay.
    async apply({ ref, json: body = "" }, namespace) {
      const query = { namespace, ...ref };
      const before = await versionAt(pathOf(query)).catch((error: unknown) => {
        if (!BackendError.is(error, "not_found")) throw error;
      });
      const path = pathOf(query, {
        fieldManager: "engenho",
        force: "true",
        fieldValidation: "Strict",
      });
      const headers = { "content-type": "application/apply-patch+yaml" };
      const after = await versionAt(path, { method: "PATCH", headers, body });
      return before === undefined ? "created" : before === after ? "unchanged" : "configured";
    },
    table: (query) => askJson(fetch, pathOf(query), asTable),
    async text(query, format) {
      if (format === "hcl") throw new UsageError("--output hcl is for jobs.nomad");
      return (await ask(fetch, pathOf(query))).text();
    },
    async *watch({ name, ...query }, form, signal) {
      const path = pathOf(query, {
        watch: "true",
        timeoutSeconds: "86400",
        allowWatchBookmarks: "true",
        ...(name && { fieldSelector: `metadata.name=${name}` }),
      });
      yield* eventsOf(await ask(fetch, path, form === "table" ? asTable : {}), signal);
    },
    delete: async (query) => void (await askJson(fetch, pathOf(query), { method: "DELETE" })),
  };
}

/** URLs resolve dots, even escaped ones: `configmaps/.` would be all ConfigMaps, and `configmaps/..` their namespace. */
function segment(name: string): string {
  if (!/^\.{0,2}$/.test(name)) return encodeURIComponent(name);
  throw new BackendError("invalid_reference", `"${name}" is not a valid name or namespace`);
}

async function* eventsOf({ body }: Response, signal: AbortSignal): AsyncIterable<KindEvent> {
  const chunks: AsyncIterable<string> = Readable.fromWeb(body as ReadableStream, {
    signal,
    encoding: "utf8",
  });
  let rest = "";
  try {
    // Not by readline, which also breaks lines at U+2028.
    for await (const chunk of chunks) {
      const lines = (rest + chunk).split("\n");
      rest = lines.pop() ?? "";
      const events = lines.map((text) => ({ ...(JSON.parse(text) as KindEvent), text }));
      // Bookmarks only keep a quiet connection from timing out.
      yield* events.filter(({ type }) => type !== "BOOKMARK");
    }
  } catch (cause) {
    if (signal.aborted) return;
    throw new BackendError("unavailable", "the connection to the server was lost", { cause });
  }
}

/** @throws BackendError With the reason of a refusal. */
async function ask(fetch: Fetch, path: string, request?: KubeRequest): Promise<Response> {
  const response = await fetch(path, request);
  if (response.ok) return response;
  const text = await response.text();
  const { message = `HTTP ${response.status} for ${path}` } = text.startsWith("{")
    ? JSON.parse(text)
    : {};
  throw new BackendError(response.status === 404 ? "not_found" : "invalid_manifest", message);
}

async function askJson<T>(fetch: Fetch, path: string, request?: KubeRequest): Promise<T> {
  return (await (await ask(fetch, path, request)).json()) as T;
}
