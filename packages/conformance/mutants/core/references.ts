/** Mutants that confuse references or accept invalid ones. */

import {
  BackendError,
  decodeEnvelope,
  encodeEnvelope,
  k8sJson,
  k8sYaml,
  type FormatAdapter,
  type ResourceRef,
} from "@engenho/sdk";
import { type Bug, inMemory } from "../subjects/bug.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { onRejection } from "../subjects/on-rejection.ts";

export const referenceMutants: readonly Mutant[] = [
  {
    id: "names-fold-case",
    title: "folds the case of names",
    breaks: ["CORE-030", "CORE-033", "CORE-072"],
    mayFail: ["SNAP-002"],
    make: inMemory(mapping((ref) => ({ ...ref, name: ref.name.toLowerCase() }))),
  },
  {
    id: "names-normalised",
    title: "normalises names to composed characters",
    breaks: ["CORE-030", "CORE-033"],
    make: inMemory(mapping((ref) => ({ ...ref, name: ref.name.normalize("NFC") }))),
  },
  {
    id: "names-decoded",
    title: "URL-decodes names, so that a/b and a%2Fb collide",
    breaks: ["CORE-030"],
    make: inMemory(mapping((ref) => ({ ...ref, name: ref.name.replaceAll(/%2f/gi, "/") }))),
  },
  {
    id: "long-names-lose-control",
    title: "drops control characters from long names, and keeps them in short ones",
    breaks: ["CORE-030"],
    make: inMemory(
      mapping((ref) =>
        ref.name.length < 64 ? ref : { ...ref, name: ref.name.replaceAll(/\p{Cc}/gu, "") },
      ),
    ),
  },
  {
    id: "names-lose-proto",
    title: "cannot store the name __proto__",
    breaks: ["CORE-030"],
    make: inMemory(mapping((ref) => (ref.name === "__proto__" ? { ...ref, name: "null" } : ref))),
  },
  {
    id: "namespace-cluster-is-none",
    title: "reads the namespace _cluster as no namespace",
    breaks: ["CORE-031"],
    make: inMemory(
      mapping(({ kind, name, namespace }) =>
        namespace === undefined || namespace === "_cluster"
          ? { kind, name }
          : { kind, name, namespace },
      ),
    ),
  },
  {
    id: "kinds-fold-case",
    title: "folds the case of kinds",
    breaks: ["CORE-032", "CORE-071"],
    mayFail: ["CORE-033"],
    make: inMemory(
      mapping((ref) => (ref.kind.length === 1 ? { ...ref, kind: ref.kind.toLowerCase() } : ref)),
    ),
  },
  {
    id: "traversal-checked-in-apply-only",
    title: "checks for path traversal only in apply",
    breaks: ["CORE-035", "CORE-093"],
    make: inMemory(
      onRejection("get", "invalid_reference", async ({ error, inner, reached, args: [ref] }) => {
        if (!error.message.includes("traversal")) throw error;
        reached();
        const details = { backend: inner.name, verb: "get", ref } as const;
        throw new BackendError("not_found", "there is no such resource", details);
      }),
    ),
  },
  {
    id: "traversal-taken-by-apply",
    title: "accepts a path traversal in apply",
    breaks: ["CORE-034"],
    make: inMemory(
      onRejection(
        "apply",
        "invalid_reference",
        async ({ error, inner, reached, args: [format, body] }) => {
          if (format === "native") throw error;
          if (!error.message.includes("traversal")) throw error;
          reached();
          const ref = { kind: "ConfigMap", name: "outside" };
          return inner.apply("native", encodeEnvelope({ ref, format, payload: body }));
        },
      ),
    ),
  },
  {
    id: "namespace-null-is-default",
    title: "maps an empty or null namespace to default",
    breaks: ["CORE-036"],
    make: withReference(k8sJson, (ref, text) =>
      /"namespace":(?:null|"")/.test(text) ? { ...ref, namespace: "default" } : ref,
    ),
  },
  {
    id: "groups-overwrite",
    title: "ignores the API group in a resource's kind",
    breaks: ["CORE-037"],
    make: withReference(k8sJson, (ref) => ({ ...ref, kind: ref.kind.replace(/\..*$/s, "") })),
  },
  {
    id: "yaml-namespace-lost",
    title: "puts a YAML manifest without a namespace into default",
    breaks: ["CORE-070", "WATCH-010", "SNAP-002"],
    mayFail: ["WATCH-009"],
    make: withReference(k8sYaml, (ref) => ({ namespace: "default", ...ref })),
  },
];

/** Maps the references of native applies, gets and deletes. */
function mapping(change: (ref: ResourceRef) => ResourceRef): Bug {
  return (inner, reached) => {
    const mapped = (ref: ResourceRef): ResourceRef => {
      if (typeof ref?.name !== "string" || typeof ref.kind !== "string") return ref;
      const changed = change(ref);
      if (JSON.stringify(changed) !== JSON.stringify(ref)) reached();
      return changed;
    };
    return {
      apply: (format, body, options) => {
        if (format !== "native" || !(body instanceof Uint8Array))
          return inner.apply(format, body, options);
        let bytes = new Uint8Array(body);
        try {
          const { ref, ...envelope } = decodeEnvelope(bytes);
          const other = mapped(ref);
          if (JSON.stringify(other) !== JSON.stringify(ref))
            bytes = new Uint8Array(encodeEnvelope({ ref: other, ...envelope }));
        } catch {
          // The inner backend rejects the body.
        }
        return inner.apply(format, bytes, options);
      },
      get: (ref, format, options) => inner.get(mapped(ref), format, options),
      delete: (ref, options) => inner.delete(mapped(ref), options),
    };
  };
}

/** A backend that alters the reference that it reads from manifests of one format. */
function withReference(
  adapter: FormatAdapter,
  change: (ref: ResourceRef, text: string) => ResourceRef,
): Mutant["make"] {
  return (reached: Reached) => {
    const reference = (body: Uint8Array): ResourceRef => {
      const ref = adapter.reference(body);
      const changed = change(ref, new TextDecoder().decode(body));
      if (changed.kind !== ref.kind || changed.namespace !== ref.namespace) reached();
      return changed;
    };
    return inMemory(() => ({}), { adapters: [{ ...adapter, reference }] })(reached);
  };
}
