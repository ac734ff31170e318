/** Mutants whose declared capabilities differ from their behaviour. */

import {
  BackendError,
  type Capabilities,
  createBackend,
  decodeEnvelope,
  type Driver,
  encodeEnvelope,
  referenceKey,
  type StoreBackend,
  type StoredEntry,
} from "@engenho/sdk";
import { bodyLimit } from "../subjects/body-limit.ts";
import { inMemory } from "../subjects/bug.ts";
import { durable } from "../subjects/durable-memory.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { shared } from "../subjects/shared-memory.ts";
import { distorting } from "../subjects/watch-bug.ts";

type Declared = Partial<Omit<Capabilities, "contract">>;

/** The largest body that the mutants with `assuredBodyBytes` can really hold. */
const fittingBytes = 50_000;

/** The kinds that the suite uses most. */
const usualKinds = [{ kind: "ConfigMap" }, { kind: "Job" }] as const;

export const capabilityMutants: readonly Mutant[] = [
  {
    id: "claims-change",
    title: "changes its capabilities while it is open",
    breaks: ["CORE-010"],
    mayFail: ["CORE-013"],
    make: inMemory((inner, reached) => ({
      get capabilities() {
        if (inner.resourceCount() === 0) return inner.capabilities;
        reached();
        return { ...inner.capabilities, maxBodyBytes: inner.capabilities.maxBodyBytes / 2 };
      },
    })),
  },
  {
    id: "claims-shared-alone",
    title: "declares a shared store without external writes",
    breaks: ["CORE-010"],
    make: declaring({ sharing: "shared" }),
  },
  {
    id: "claims-verb-less",
    title: "does not declare watch but supports it",
    breaks: ["CORE-011"],
    make: declaring({ verbs: ["apply", "get", "list", "delete", "snapshot", "restore"] }),
  },
  {
    id: "claims-no-snapshot",
    title: "does not declare snapshots but supports them",
    breaks: ["CORE-011", "CORE-010"],
    make: declaring({ snapshot: "none" }),
  },
  {
    id: "claims-snapshot",
    title: "declares snapshots but does not support them",
    breaks: ["CORE-011", "CORE-055", "CORE-112"],
    mayFail: [
      "CORE-016",
      "CORE-110",
      "CONC-008",
      "SNAP-001",
      "SNAP-002",
      "SNAP-003",
      "SNAP-004",
      "SNAP-012",
      "SNAP-016",
      "SNAP-017",
      "SNAP-020",
      "CORE-004",
    ],
    make: declaring({ snapshot: "consistent" }, { snapshot: "none" }),
  },
  {
    id: "claims-no-restore",
    title: "does not declare restore but supports it",
    breaks: ["CORE-011", "CORE-010"],
    make: declaring({ restore: "none" }),
  },
  {
    id: "claims-fewer-formats",
    title: "declares one format but accepts all",
    breaks: ["CORE-012"],
    make: declaring({ formats: ["json"] }),
  },
  {
    id: "claims-more-formats",
    title: "declares a format that it rejects",
    breaks: ["CORE-012", "CORE-039", "CORE-047", "CORE-049"],
    mayFail: [
      "CORE-019",
      "CORE-038",
      "CORE-044",
      "CORE-045",
      "CORE-046",
      "CORE-048",
      "CORE-061",
      "CORE-063",
      "CORE-064",
      "CORE-069",
      "CORE-073",
      "CORE-074",
      "CORE-082",
      "WATCH-008",
      "SNAP-016",
    ],
    make: declaring(
      { formats: ["yaml", "json", "native", "hcl"] },
      { formats: ["yaml", "json", "native"] },
    ),
  },
  {
    id: "claims-smaller-limit",
    title: "accepts bodies larger than its declared limit",
    breaks: ["CORE-013", "SNAP-022"],
    make: declaring({ maxBodyBytes: 4_096 }),
  },
  {
    id: "claims-larger-limit",
    title: "rejects bodies within its declared limit",
    breaks: ["CORE-013"],
    make: declaring({ maxBodyBytes: 100_000 }, { maxBodyBytes: 99_999 }),
  },
  {
    id: "refuses-below-assured-size",
    title: "refuses a body that is smaller than its assuredBodyBytes",
    breaks: ["CORE-117"],
    make: assuring(100_000, () => {
      throw new BackendError("too_large", "it does not fit", { outcome: "none" });
    }),
  },
  {
    id: "cuts-above-assured-size",
    title: "cuts a body that is larger than its assuredBodyBytes, instead of refusing it",
    breaks: ["CORE-117"],
    make: assuring(fittingBytes - 1_000, (entry) => {
      const { payload, ...fields } = decodeEnvelope(entry.envelope);
      const envelope = encodeEnvelope({ ...fields, payload: payload.subarray(0, fittingBytes) });
      return { ...entry, envelope };
    }),
  },
  {
    id: "claims-any-kind",
    title: "declares any kind but accepts only two",
    breaks: ["CORE-014"],
    mayFail: [
      "CORE-032",
      "CORE-033",
      "CORE-037",
      "CORE-057",
      "CORE-058",
      "CORE-065",
      "CORE-071",
      "CORE-072",
      "WATCH-009",
      "SNAP-002",
    ],
    make: declaring({ kinds: "any" }, { kinds: [{ kind: "ConfigMap" }, { kind: "Job" }] }),
  },
  {
    id: "claims-kind-list",
    title: "declares a list of kinds but accepts any",
    breaks: ["CORE-014"],
    make: declaring({ kinds: [{ kind: "ConfigMap" }] }),
  },
  {
    id: "claims-other-kinds",
    title: "declares a * kind but accepts only the listed kinds",
    breaks: ["CORE-014"],
    make: declaring({ kinds: [...usualKinds, { kind: "*" }] }, { kinds: usualKinds }),
  },
  {
    id: "claims-cluster-scope",
    title: "accepts a namespace for a cluster-scoped kind",
    breaks: ["CORE-022"],
    make: declaring(
      { kinds: [...usualKinds, { kind: "Node", scope: "cluster" }] },
      { kinds: [...usualKinds, { kind: "Node" }] },
    ),
  },
  {
    id: "claims-namespaces",
    title: "accepts a namespaced kind without a namespace",
    breaks: ["CORE-022"],
    make: declaring(
      { kinds: [...usualKinds, { kind: "Secret", scope: "namespaced" }] },
      { kinds: [...usualKinds, { kind: "Secret" }] },
    ),
  },
  {
    id: "claims-default-namespace",
    title: "declares a default namespace but does not fill it in",
    breaks: ["CORE-023"],
    make: declaring(
      { kinds: [...usualKinds, { kind: "Secret", defaultNamespace: "default" }] },
      { kinds: [...usualKinds, { kind: "Secret" }] },
    ),
  },
  {
    id: "claims-names",
    title: "declares a name pattern but accepts any name",
    breaks: ["CORE-024"],
    make: declaring(
      { kinds: [...usualKinds, { kind: "Secret", names: "[a-z0-9-]+" }] },
      { kinds: [...usualKinds, { kind: "Secret" }] },
    ),
  },
  {
    id: "claims-fewer-preconditions",
    title: "accepts preconditions that it does not declare",
    breaks: ["CORE-015"],
    make: declaring({ preconditions: ["create"] }),
  },
  {
    id: "claims-more-preconditions",
    title: "declares a precondition that it does not support",
    breaks: ["CORE-044", "CORE-046", "SNAP-011"],
    mayFail: ["CORE-054", "CONC-001"],
    make: declaring({ preconditions: ["replace"] }, { preconditions: [] }),
  },
  {
    id: "claims-no-resume",
    title: "declares that it cannot resume but does",
    breaks: ["WATCH-018"],
    make: declaring({ resume: false }),
  },
  {
    id: "claims-resume",
    title: "declares that it can resume but cannot",
    breaks: ["WATCH-014", "WATCH-015", "WATCH-016", "WATCH-032"],
    make: declaring({ resume: true }, { resume: false }),
  },
  {
    id: "claims-no-durability",
    title: "has no durability and returns truncated manifests after a reopen",
    breaks: ["CORE-016"],
    make: durable({
      backend: ({ capabilities }) => ({ capabilities: { ...capabilities, durability: "none" } }),
      driver: (disk, reached) => ({
        load: async () => ({
          entries: [...disk.values()].map((entry) => {
            reached();
            const { payload, ...envelope } = decodeEnvelope(entry.envelope);
            const half = payload.slice(0, payload.length / 2);
            return { ...entry, envelope: encodeEnvelope({ ...envelope, payload: half }) };
          }),
        }),
      }),
    }),
  },
  {
    id: "claims-durability",
    title: "declares durability but stores nothing",
    breaks: [
      "CORE-100",
      "CORE-006",
      "CORE-101",
      "CORE-102",
      "CORE-103",
      "CORE-106",
      "CORE-116",
      "WATCH-030",
      "DUR-001",
      "DUR-003",
      "DUR-004",
      "DUR-005",
      "DUR-008",
      "DUR-012",
      "DUR-013",
      "DUR-014",
      "DUR-015",
      "DUR-016",
      "DUR-017",
      "DUR-018",
      "DUR-019",
    ],
    mayFail: ["CORE-009", "CORE-112", "CORE-104"],
    make: durable({ driver: (_, reached) => ({ put: async () => reached() }) }),
  },
  {
    id: "claims-exclusive",
    title: "declares an exclusive store but allows a second handle",
    breaks: ["CORE-017", "CORE-113"],
    make: shared((inner, reached) => {
      reached();
      const capabilities = { sharing: "exclusive", externalWrites: false } as const;
      return { capabilities: { ...inner.capabilities, ...capabilities } };
    }),
  },
  {
    id: "claims-shared",
    title: "declares a shared store but each handle sees only its own writes",
    breaks: ["CORE-018", "CORE-020", "CONC-001", "EXT-001"],
    // No external requirement can hold if the handles never see each other's writes.
    mayFail: ["002", "003", "004", "005", "006", "007", "008", "009", "011"].map(
      (id) => `EXT-${id}`,
    ),
    make: (reached) => {
      const separate = inMemory((inner) => {
        reached();
        const capabilities = { sharing: "shared", externalWrites: true } as const;
        return { capabilities: { ...inner.capabilities, ...capabilities } };
      })(reached);
      return { ...separate, reopen: separate.open };
    },
  },
  {
    id: "claims-external-writes",
    title: "declares external writes but its watches show only its own",
    breaks: ["CORE-020"],
    mayFail: ["EXT-001", "EXT-002", "EXT-004", "EXT-006"],
    make: shared(seesOwnWritesOnly),
  },
];

/** An in-memory backend that behaves as `truth` says but declares `claims`. */
function declaring(capabilities: Declared, truth: Declared = {}): Mutant["make"] {
  return inMemory(
    (inner, reached) => {
      reached();
      return { capabilities: { ...inner.capabilities, ...capabilities } };
    },
    { capabilities: truth },
  );
}

/** A backend that declares `assuredBodyBytes`, and stores what `fit` makes of a large entry. */
function assuring(
  assuredBodyBytes: number,
  fit: (entry: StoredEntry) => StoredEntry,
): Mutant["make"] {
  const capabilities = { ...bodyLimit, assuredBodyBytes };
  return (reached) => {
    const open = async (): Promise<StoreBackend> => {
      const entries = new Map<string, StoredEntry>();
      const driver: Driver = {
        load: async () => ({ entries: [...entries.values()] }),
        async put(entry) {
          const isLarge = entry.envelope.length > fittingBytes + 1_000;
          if (isLarge) reached();
          entries.set(referenceKey(entry.ref), isLarge ? fit(entry) : entry);
        },
        remove: async (ref) => void entries.delete(referenceKey(ref)),
        close: async () => {},
      };
      return await createBackend(driver, { name: "limited", capabilities });
    };
    return { name: "limited", open };
  };
}

/** Omits live `added` events until this handle has written something. */
function seesOwnWritesOnly(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  let hasWritten = false;
  const watching = distorting(async function* (events) {
    let isLive = false;
    for await (const event of events) {
      if (event.type === "bookmark") isLive = true;
      if (!isLive || hasWritten || event.type !== "added") yield event;
      else reached();
    }
  });
  const noting = <A extends unknown[], R>(verb: (...args: A) => R): ((...args: A) => R) => {
    return (...args) => {
      hasWritten = true;
      return verb(...args);
    };
  };
  return {
    ...watching(inner, reached),
    apply: noting(inner.apply.bind(inner)),
    restore: noting(inner.restore.bind(inner)),
  };
}
