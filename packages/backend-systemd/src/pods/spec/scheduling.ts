/** The fields of a Pod that address a cluster: its scheduler, its DNS and its API server. */

import type { Fields } from "./fields.ts";

const hints = [
  "nodeSelector",
  "affinity",
  "tolerations",
  "topologySpreadConstraints",
  "priorityClassName",
];

const oneHost = "there is only one host, and no scheduler";
const noToken = "no service account token is mounted";

/**
 * Accepts these fields, with a warning for each that asks for more than a cluster's default.
 * Returns the account's name.
 */
export function readClusterFields(spec: Fields, hostname: string): string {
  // Kubernetes names a node by its host name in lower case.
  if ((spec.text("nodeName") ?? hostname).toLowerCase() !== hostname.toLowerCase())
    spec.refuse("nodeName", "is not this host's name: change or remove it");
  for (const name of hints) spec.ignoreWithWarning(name, oneHost);
  if ((spec.text("schedulerName") ?? "default-scheduler") !== "default-scheduler")
    spec.warn("schedulerName", oneHost);
  spec.ignore("priority", "preemptionPolicy", "enableServiceLinks");
  spec.fields("os")?.oneOf("name", "linux");

  // Without a cluster DNS, a kubelet also uses the host's resolvers for each of these policies.
  spec.oneOf("dnsPolicy", "ClusterFirst", "ClusterFirstWithHostNet", "Default");
  spec.ignoreWithWarning("subdomain", "there is no cluster DNS");
  spec.onlyDefault("setHostnameAsFQDN", false);

  const oldName = spec.text("serviceAccount");
  const account = spec.text("serviceAccountName") ?? oldName ?? "default";
  const wantsToken = spec.flag("automountServiceAccountToken");
  if (wantsToken === true) spec.warn("automountServiceAccountToken", noToken);
  else if (wantsToken === undefined && account !== "default")
    spec.warn("serviceAccountName", noToken);
  return account;
}
