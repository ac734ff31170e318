/** Where this server answers a generated object differently from a cluster, and why. */

import { isSame, type Json } from "../../../src/values/json.ts";
import { amountOf } from "../../../src/values/quantity.ts";
import { at } from "../../../src/values/read.ts";

export interface Difference {
  /** The kind and the fields that lead to the value, such as `Pod.spec.containers.image`. */
  readonly path: string;
  readonly here: Json | undefined;
  readonly cluster: Json | undefined;
  /** The generated value. */
  readonly sent: Json | undefined;
  /** The type of the field that it was generated for. */
  readonly type: string;
}

interface IntendedDifference {
  readonly reason: string;
  readonly applies: (difference: Difference) => boolean;
}

function atPath(pattern: RegExp): IntendedDifference["applies"] {
  return ({ path }) => pattern.test(path);
}

const disabledFields = new RegExp(
  `\\.(?:${[
    "attributes.cpu.(?:bools|ints|strings|versions)",
    "bindMountOptions",
    "compatibilityGroups",
    "defaultUser",
    "derivedAttributes",
    "evictionResponders",
    "grpc.mode",
    "httpGet.protocol",
    "emptyDir.mode",
    "lifecycle.stopSignal",
    "(?:items|serviceAccountToken|clusterTrustBundle|podCertificate).user",
    "nodeAllocatableResources",
    "partitionTypeAttribute",
    "podPreemptionPolicy",
    "schedulingGroup",
    "skipNodeOperations",
    "spec.configSource",
    "spec.scheduling",
    "status.config",
    "status.healthStatus",
  ].join("|")})$`,
);

export const intendedDifferences: readonly IntendedDifference[] = [
  {
    reason: "Each server makes up its own identities, times, addresses and records of owners.",
    applies: atPath(
      /^\w+\.metadata\.(?:uid|creationTimestamp|resourceVersion|managedFields)|controller-uid$|^Service\.spec\.(?:clusterIPs?|ports\.nodePort)$/,
    ),
  },
  {
    reason:
      "Go writes null for an unset or empty list and an unset time. Clients treat them alike.",
    applies: ({ here, cluster }) => cluster === null && (here === undefined || isSame(here, [])),
  },
  {
    reason: "The fields that only Kubernetes 1.35 has stay accepted and kept.",
    applies: atPath(/\.spec\.workloadRef\b/),
  },
  {
    reason: "A cluster drops the fields of features that are off. They are kept here.",
    applies: ({ path, here, cluster }) =>
      cluster === undefined &&
      (disabledFields.test(path) ||
        /^Lease\.spec\.(?:preferredHolder|strategy)$/.test(path) ||
        at(here, "stopSignal") !== undefined),
  },
  {
    reason: "No admission plugin runs, so nothing taints a new Node or protects a class.",
    applies: atPath(/^Node\.spec\.taints$|^VolumeAttributesClass\.metadata\.finalizers$/),
  },
  {
    reason: "A definition is established at once, and not by a controller.",
    applies: atPath(/^CustomResourceDefinition\.status\.(?:acceptedNames|conditions)/),
  },
  {
    reason: "No APIService is served, and no volume changes its phase here.",
    applies: atPath(
      /^APIService\.status\.conditions$|^PersistentVolume\.status\.lastPhaseTransitionTime$/,
    ),
  },
  {
    reason:
      "A Namespace's own finalizers have no effect here, so `kubernetes` is not added to them.",
    applies: atPath(/^Namespace\.spec\.finalizers$/),
  },
  {
    reason: "Every client is the user `engenho`.",
    applies: atPath(/^CertificateSigningRequest\.spec\.(?:username|uid|groups|extra)/),
  },
  {
    reason: "A device's taint dates from the creation of its object.",
    applies: ({ path, here, cluster }) => path.endsWith(".timeAdded") && Boolean(here && cluster),
  },
  {
    reason: "A quantity has the same amount, but an exponent or an odd notation may stay or go.",
    applies: ({ here, cluster, sent }) =>
      /\de\d|\d\."|\d{15}/.test(JSON.stringify(sent) ?? "") && amountOf(here) === amountOf(cluster),
  },
  {
    reason: "Bytes must be base64. Go also takes a list of numbers.",
    applies: ({ here, cluster, sent, type }) =>
      here === "refused" &&
      cluster === "decoded" &&
      type === "bytes" &&
      /\[\]/.test(JSON.stringify(sent)),
  },
  {
    reason: "A LimitRange needs a name. A cluster makes one up.",
    applies: ({ path, cluster }) =>
      path.startsWith("LimitRange.metadata") && cluster === "accepted",
  },
  {
    reason: "A claim keeps a data source that a cluster drops as invalid.",
    applies: ({ path, cluster }) =>
      cluster === undefined && /^PersistentVolumeClaim\.spec\.dataSource(?:Ref)?$/.test(path),
  },
];
