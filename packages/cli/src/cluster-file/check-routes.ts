/**
 * Finds mistakes in a cluster file's routes: kinds that can never match, and kinds that must stay
 * together but do not.
 */

import { createKubeApi } from "@engenho/kube-face";
import { BackendError, createInMemoryBackend, type StoreBackend } from "@engenho/sdk";
import {
  definitionOf,
  groupOf,
  isCustomGroup,
  type KindNames,
  referenceKind,
} from "../kinds/definitions.ts";
import { kubeKinds } from "../kinds/kube-kinds.ts";
import { withSystemKinds } from "../kinds/system-kinds.ts";
import { defaultNamespace } from "../stores/open-options.ts";
import type { ReadManifest } from "../files/read-files.ts";
import { diagnosticLines } from "../stores/store-reader.ts";
import type { FacePlan } from "./read-cluster-file.ts";

/**
 * Common add-on kinds in `*.k8s.io` groups. Routes name them without a group, often before their
 * definitions are installed.
 */
const addOnKinds = new Set([
  "BackendTLSPolicy",
  "Gateway",
  "GatewayClass",
  "GRPCRoute",
  "HTTPRoute",
  "ReferenceGrant",
  "TCPRoute",
  "TLSRoute",
  "UDPRoute",
  "VerticalPodAutoscaler",
  "VolumeSnapshot",
  "VolumeSnapshotClass",
  "VolumeSnapshotContent",
]);

/** Routes are checked before and after a move, and finding these kinds is most of the work. */
let builtIn: Promise<readonly KindNames[]> | undefined;

/**
 * Returns one line for each mistake, with its place in the file and its fix.
 *
 * @param manifests Manifests that are about to be applied. Their kinds and definitions count as
 *   known.
 * @param misplacedKinds Stored kinds that the store does not show yet. They count as known too.
 */
export async function checkRoutes(
  plan: FacePlan,
  store: StoreBackend | undefined,
  manifests: readonly ReadManifest[],
  misplacedKinds: readonly string[] = [],
): Promise<readonly string[]> {
  const separated =
    store === undefined ? [] : diagnosticLines(store.diagnostics(), "routeProblems");
  return [
    ...(await unmatchedKinds(plan, store, manifests, misplacedKinds)),
    ...separated.map((problem) => `${plan.store.place}: ${problem}`),
  ];
}

/** The resources of a kind that is spelt wrongly would silently go to another store. */
async function unmatchedKinds(
  plan: FacePlan,
  store: StoreBackend | undefined,
  manifests: readonly ReadManifest[],
  misplacedKinds: readonly string[],
): Promise<readonly string[]> {
  const routed = plan.store.value.routes.flatMap(({ kinds = [], namespaces }) =>
    kinds.map((kind) => ({ ...kind, hasNamespaces: namespaces !== undefined })),
  );
  if (routed.length === 0) return [];
  const known = [
    ...(await (builtIn ??= builtInKinds())),
    ...(store === undefined ? [] : await kindsInStore(store)),
    ...manifests.flatMap(({ json }) => definitionOf(json) ?? []),
    ...manifests.map(({ kind, apiVersion }) => namesOf(kind, groupOf(apiVersion))),
    ...misplacedKinds.map(splitKind).map(({ kind, group }) => namesOf(kind, group)),
  ];
  return routed.flatMap(({ place, value, hasNamespaces }) => {
    const problem = problemOf(value, hasNamespaces, known);
    return problem === undefined ? [] : `${place}: the route for ${value} ${problem}`;
  });
}

function problemOf(
  spelling: string,
  hasNamespaces: boolean,
  known: readonly KindNames[],
): string | undefined {
  const match = known.find((kind) => referenceKind(kind) === spelling);
  if (match !== undefined) {
    return hasNamespaces && !match.isNamespaced
      ? "never matches: the kind is cluster-scoped, so give it a route without namespaces"
      : undefined;
  }
  const { kind, group } = splitKind(spelling);
  const suggestions = new Set(known.filter((one) => isMeant(one, kind, group)).map(referenceKind));
  if (suggestions.size > 0) return `never matches: write ${[...suggestions].join(" or ")}`;
  if (group === "") {
    return addOnKinds.has(kind)
      ? undefined
      : `matches no known kind: check the spelling, and write a custom kind with its API group, as in ${kind}.example.com`;
  }
  // A well-formed custom kind may get its definition later.
  const corrected = referenceKind({ kind, group: group.toLowerCase() });
  return corrected === spelling ? undefined : `never matches: write ${corrected}`;
}

/**
 * Whether the user probably means `known`. kubectl accepts plurals, short names, any case, a
 * version and a shortened group.
 */
function isMeant(known: KindNames, kind: string, group: string): boolean {
  if (!known.names.includes(kind.toLowerCase())) return false;
  const wanted = group.toLowerCase().replace(/^v\d\w*(?:\.|$)/, "");
  if (wanted === "" || wanted === known.group) return true;
  return isCustomGroup(wanted) ? false : known.group.startsWith(`${wanted}.`);
}

function splitKind(spelling: string): { readonly kind: string; readonly group: string } {
  const [kind = "", ...group] = spelling.split(".");
  return { kind, group: group.join(".") };
}

/**
 * Without a definition the plural is a guess and the scope is unknown. Assuming a namespace reports
 * nothing false.
 */
function namesOf(kind: string, group: string): KindNames {
  const singular = kind.toLowerCase();
  return { kind, group, names: [`${singular}s`, singular], isNamespaced: true };
}

/**
 * Uses an empty store, because a Kubernetes API on the real one would start its background cleanup.
 */
async function builtInKinds(): Promise<readonly KindNames[]> {
  await using empty = await createInMemoryBackend();
  await using api = await createKubeApi(empty);
  return withSystemKinds(empty, await kubeKinds(api, { defaultNamespace }));
}

/**
 * The kinds that the store's system serves, that its definitions declare, and of which it has
 * resources.
 */
async function kindsInStore(store: StoreBackend): Promise<readonly KindNames[]> {
  const served = await orNone(store.apiResources?.());
  const definitions = await orNone(
    store.list("CustomResourceDefinition", undefined, "json").then(({ items }) => items),
  );
  const stored = await orNone(store.kinds?.());
  return [
    ...served.map(({ group, kind, plural, singular, shortNames, namespaced }) => ({
      group,
      kind,
      names: [plural, singular, ...shortNames],
      isNamespaced: namespaced,
    })),
    ...definitions.flatMap(({ format, body }) =>
      format === "json" ? (definitionOf(Buffer.from(body).toString()) ?? []) : [],
    ),
    ...stored.map(splitKind).map(({ kind, group }) => namesOf(kind, group)),
  ];
}

/** The check only gives advice, so a store that cannot answer must not fail the command. */
async function orNone<T>(answer: Promise<readonly T[]> | undefined): Promise<readonly T[]> {
  try {
    return (await answer) ?? [];
  } catch (error) {
    if (BackendError.is(error)) return [];
    throw error;
  }
}
