/** The subresources that each kind serves. */

import type { Kind } from "./kind.ts";

export interface Subresource {
  readonly name: string;
  readonly verbs: readonly string[];
  /** The type of the request body, if it differs from the parent's. */
  readonly body?: { readonly group: string; readonly version: string; readonly kind: string };
}

const editVerbs = ["get", "patch", "update"];

const status: Subresource = { name: "status", verbs: editVerbs };
const scale: Subresource = {
  name: "scale",
  verbs: editVerbs,
  body: { group: "autoscaling", version: "v1", kind: "Scale" },
};

const special: Readonly<Record<string, readonly Subresource[]>> = {
  Pod: [
    { name: "binding", verbs: ["create"], body: { group: "", version: "v1", kind: "Binding" } },
    { name: "ephemeralcontainers", verbs: editVerbs },
    {
      name: "eviction",
      verbs: ["create"],
      body: { group: "policy", version: "v1", kind: "Eviction" },
    },
    { name: "resize", verbs: editVerbs },
  ],
  Namespace: [{ name: "finalize", verbs: ["update"] }],
  CertificateSigningRequest: [{ name: "approval", verbs: editVerbs }],
  ServiceAccount: [
    {
      name: "token",
      verbs: ["create"],
      body: { group: "authentication.k8s.io", version: "v1", kind: "TokenRequest" },
    },
  ],
};

/** The kind of a request's body, which for some subresources is not that of their object. */
export function bodyKindOf(kind: Kind, subresource: string | undefined): Kind {
  const body = subresourcesOf(kind).find(({ name }) => name === subresource)?.body;
  if (body === undefined) return kind;
  const { custom: _, ...rest } = kind;
  return { ...rest, ...body };
}

export function subresourcesOf(kind: Kind): readonly Subresource[] {
  const subresources = kind.custom === undefined ? [...(special[kind.kind] ?? [])] : [];
  if (kind.hasStatus) subresources.push(status);
  if (kind.hasScale) subresources.push(scale);
  return subresources;
}
