/** Decides which reads must fail because a part of the store cannot be listed. */

import { BackendError, type ReadScope } from "@engenho/sdk";
import { hintsOf } from "@engenho/sdk/internal";
import type { Source } from "./source.ts";
import { checkNamespace, type Sources, staleGroupReason } from "./sources.ts";
import type { StoreParts } from "./store-parts.ts";

/** A part of the store that cannot be read. */
interface Problem {
  readonly reason: string;
  readonly isForbidden: boolean;
}

/**
 * The kinds that Kubernetes' `admin` role may list in a namespace. A backup that lacks one of them
 * is incomplete.
 */
const namespaceAdminKinds: ReadonlySet<string> = new Set([
  "ConfigMap",
  "CronJob",
  "DaemonSet",
  "Deployment",
  "HorizontalPodAutoscaler",
  "Ingress",
  "Job",
  "NetworkPolicy",
  "PersistentVolumeClaim",
  "Pod",
  "PodDisruptionBudget",
  "Role",
  "RoleBinding",
  "Secret",
  "Service",
  "ServiceAccount",
  "StatefulSet",
]);

export class UnreadableParts {
  readonly #sources: Sources;
  readonly #parts: StoreParts;

  constructor(sources: Sources, parts: StoreParts) {
    this.#sources = sources;
    this.#parts = parts;
  }

  /** One line for each part that is unreadable now. */
  describe(): string[] {
    return this.#problems({ verb: "snapshot" }, this.#sources.all).map(({ reason }) => reason);
  }

  /**
   * The kinds that a snapshot leaves out without failing, because a user who is confined to
   * namespaces may not list them.
   */
  skippedKinds(): string[] {
    const skipped = this.#sources.all.filter(
      (source) => source.failure !== undefined && !this.#isMissing(source),
    );
    return [...new Set(skipped.map(({ kind }) => kind.kind))].toSorted();
  }

  /**
   * @throws BackendError `permission_denied` if the user may not list a kind that `kinds` names, or
   *   may list nothing.
   */
  checkRights(): void {
    const { all } = this.#sources;
    const error = all.find(({ failure }) => failure?.cause === "forbidden")?.failure?.error;
    if (error === undefined) return;
    if (this.#parts.kinds !== undefined) throw error;
    // By default every user may list a few cluster-scoped kinds, so those say nothing about the
    // user's rights.
    if (all.some(({ kind, failure }) => kind.isNamespaced && failure?.cause !== "forbidden"))
      return;
    const remedy = "set the context's namespace, or namespaces (?namespaces= in an address)";
    throw new BackendError("permission_denied", `${error.reason}; ${remedy}`);
  }

  /** Implements `Driver.checkReadable`. */
  async check(scope: ReadScope, signal: AbortSignal | undefined): Promise<boolean> {
    if (scope.verb === "snapshot") await this.#sources.discover(signal);
    const sources = this.#sourcesIn(scope);
    const asked = sources.filter((source) => isAskedFor(source, scope));
    const failed = sources.filter(
      (source) =>
        this.#isMissing(source) || (source.failure !== undefined && asked.includes(source)),
    );
    await Promise.all(failed.map((source) => source.retry()));
    for (const source of asked) checkVisible(source, scope);
    // A snapshot is complete without a kind that has no objects of the store.
    const needed = this.#sourcesIn(scope).filter(
      ({ failure }) => scope.verb !== "snapshot" || !failure?.isEmpty,
    );
    // A restore can only remove too little, and another team's broken kind must not block it.
    const problems = scope.verb === "restore" ? [] : this.#problems(scope, needed);
    if (problems.length > 0) throw errorOf(problems, scope);
    return failed.some(({ failure }) => failure === undefined);
  }

  #sourcesIn({ kind, namespace }: ReadScope): Source[] {
    return this.#sources.all.filter((source) => {
      if (kind !== undefined && source.kind.kind !== kind) return false;
      const coversAll = source.namespace === undefined || source.isNarrowed;
      return namespace === undefined || coversAll || source.namespace === namespace;
    });
  }

  /**
   * Whether the collection belongs to the store and cannot be listed. A user who is confined to
   * namespaces is always denied many kinds and must still be able to take a backup, so those fail
   * only the reads that name them.
   */
  #isMissing({ kind, failure }: Source): boolean {
    if (failure === undefined) return false;
    if (failure.cause !== "forbidden" || this.#parts.kinds !== undefined) return true;
    const isConfined =
      this.#parts.namespaces !== undefined || this.#sources.all.some((each) => each.isNarrowed);
    return !isConfined || namespaceAdminKinds.has(kind.kind);
  }

  #problems(scope: ReadScope, sources: readonly Source[]): Problem[] {
    const missing = sources.filter((source) => this.#isMissing(source));
    const problems: Problem[] = [];
    const forbidden = new Set<string>();
    for (const { kind, failure } of missing) {
      if (failure?.cause === "forbidden") forbidden.add(kind.kind);
      else problems.push({ reason: `${kind.kind}: ${failure?.error.reason}`, isForbidden: false });
    }
    if (forbidden.size > 0) {
      const reason = `the user may not list ${[...forbidden].join(", ")}`;
      problems.push({ reason, isForbidden: true });
    }
    problems.push(...this.#staleGroups(scope));
    if (scope.kind === undefined) problems.push(...this.#partlyListed());
    return problems;
  }

  /**
   * API groups whose server is down. Their kinds are unknown, so they may hold objects of the
   * store.
   */
  #staleGroups({ kind }: ReadScope): Problem[] {
    const wanted = kind === undefined ? this.#parts.kinds : [kind];
    const { staleGroups } = this.#sources.discovery.latest;
    const known = new Set(this.#sources.all.map((source) => source.kind.kind));
    // Kinds in groups below k8s.io are named without their group.
    const mayBeIn = (name: string, group: string): boolean =>
      !known.has(name) &&
      (name.endsWith(`.${group}`) || (group.endsWith(".k8s.io") && !name.includes(".")));
    return staleGroups
      .filter((group) => wanted?.some((name) => mayBeIn(name, group)) ?? true)
      .map((group) => ({ reason: staleGroupReason(group), isForbidden: false }));
  }

  /**
   * Kinds that the user may list in one namespace only, although the store spans all namespaces for
   * other kinds.
   */
  #partlyListed(): Problem[] {
    const { all } = this.#sources;
    const narrowed = all.filter(({ isNarrowed }) => isNarrowed).map(({ kind }) => kind.kind);
    const spansCluster = all.some(
      ({ kind, namespace, version }) =>
        namespaceAdminKinds.has(kind.kind) && namespace === undefined && version > 0n,
    );
    if (narrowed.length === 0 || !spansCluster) return [];
    const reason = `the user may list ${narrowed.join(", ")} only in ${this.#parts.defaultNamespace}`;
    return [{ reason, isForbidden: true }];
  }
}

/** The namespaces in which a read must be complete. Undefined for the whole cluster. */
function namespacesOf(scope: ReadScope): readonly string[] | undefined {
  return scope.namespace === undefined ? hintsOf(scope).neededNamespaces : [scope.namespace];
}

/** Whether a read names the collection. A snapshot or restore covers only what the user may see. */
function isAskedFor(source: Source, scope: ReadScope): boolean {
  if (scope.kind === undefined) return false;
  const namespaces = namespacesOf(scope);
  if (namespaces === undefined) return true;
  const coversAll = source.namespace === undefined || source.isNarrowed;
  return (
    source.kind.isNamespaced && namespaces.some((one) => coversAll || one === source.namespace)
  );
}

/** @throws BackendError `permission_denied` unless the user may list all that the read names. */
function checkVisible(source: Source, scope: ReadScope): void {
  const { kind, failure, isNarrowed, namespace } = source;
  if (failure?.cause === "forbidden") {
    const place = namespace === undefined ? "" : ` in the namespace ${namespace}`;
    const reason = `the user may not list ${kind.kind}${place}; ask for that right, or use another context`;
    throw new BackendError("permission_denied", reason, { outcome: "none" });
  }
  const namespaces = namespacesOf(scope);
  if (namespaces === undefined && isNarrowed) {
    const reason = `the user may not list ${kind.kind} in all namespaces; name one (-n ${namespace} in a command)`;
    throw new BackendError("permission_denied", reason, { outcome: "none" });
  }
  for (const one of namespaces ?? []) checkNamespace(source, one);
}

function errorOf(problems: readonly Problem[], { verb }: ReadScope): BackendError {
  const code = problems.every(({ isForbidden }) => isForbidden)
    ? "permission_denied"
    : "unavailable";
  const reasons = problems.map(({ reason }) => reason).join("; ");
  const remedy = "fix that, or limit the store with kinds or namespaces (?kinds=A,B in an address)";
  const reason = verb === "snapshot" ? `it would be incomplete: ${reasons}; ${remedy}` : reasons;
  return new BackendError(code, reason, { outcome: "none" });
}
