/** Mutants of the optional methods. */

import { BackendError, type LiveState, referenceKey } from "@engenho/sdk";
import type { Mutant } from "../mutant.ts";
import { inMemory } from "../subjects/bug.ts";
import { durable } from "../subjects/durable-memory.ts";

export const optionalMethodMutants: readonly Mutant[] = [
  {
    id: "validate-applies",
    title: "validates a manifest by applying it",
    breaks: ["CORE-084"],
    make: inMemory((inner, reached) => ({
      async validate(format, body) {
        reached();
        return await inner.apply(format, body);
      },
    })),
  },
  {
    id: "check-stores-new-entries",
    title: "tries out a new entry in its driver's check, and does not remove it again",
    breaks: ["CORE-084"],
    make: durable({
      driver: (disk, reached) => ({
        check(entry) {
          if (disk.has(referenceKey(entry.ref))) return;
          reached();
          disk.set(referenceKey(entry.ref), entry);
        },
      }),
    }),
  },
  {
    id: "validate-accepts-anything",
    title: "accepts every body in validate",
    breaks: ["CORE-085"],
    make: inMemory((_inner, reached) => ({
      async validate() {
        reached();
        return { ref: { kind: "ConfigMap", name: "unread" } };
      },
    })),
  },
  {
    id: "live-of-missing-resource",
    title: "reports a missing resource as not ready",
    breaks: ["CORE-086"],
    make: inMemory((_inner, reached) => ({
      async live(ref) {
        reached();
        return { ref, ready: false } as LiveState;
      },
    })),
  },
  {
    id: "logs-throws-synchronously",
    title: "throws from logs instead of rejecting",
    breaks: ["CORE-087"],
    says: /threw synchronously/,
    make: inMemory((_inner, reached) => ({
      logs() {
        reached();
        throw new BackendError("not_found", "there is no such resource");
      },
    })),
  },
  {
    id: "api-resource-per-version",
    title: "returns a kind from apiResources once for each of its versions",
    breaks: ["CORE-088"],
    says: /twice/,
    make: inMemory((_inner, reached) => ({
      async apiResources() {
        reached();
        return ["v1", "v1beta1"].map((version) => ({
          group: "batch",
          versions: [version],
          kind: "CronJob",
          referenceKind: "CronJob",
          plural: "cronjobs",
          singular: "cronjob",
          shortNames: [],
          categories: [],
          namespaced: true,
        }));
      },
    })),
  },
  {
    id: "validate-restore-restores",
    title: "validates a snapshot by restoring it",
    breaks: ["CORE-124"],
    make: inMemory((inner, reached) => ({
      async validateRestore(snapshot) {
        reached();
        await inner.restore(snapshot);
        return [];
      },
    })),
  },
  {
    id: "would-keep-tries-deleting",
    title: "finds out what a restore would keep by deleting",
    breaks: ["CORE-089"],
    make: inMemory((inner, reached) => ({
      async wouldKeep({ removing }) {
        reached();
        for (const ref of removing) await inner.delete(ref);
        return [];
      },
    })),
  },
];
