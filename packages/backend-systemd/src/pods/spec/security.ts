/** The `securityContext` of a Pod and of its containers. */

import type { Fields } from "./fields.ts";

/** The settings that a container inherits from its Pod, unless it has its own. */
interface Inherited {
  readonly user: number | undefined;
  readonly group: number | undefined;
  readonly mustNotBeRoot: boolean;
  /** Undefined: the runtime's profile. */
  readonly seccomp: "RuntimeDefault" | "Unconfined" | undefined;
}

export interface PodSecurity extends Inherited {
  readonly supplementalGroups: readonly number[];
  /** The group that owns the Pod's volumes. */
  readonly fsGroup: number | undefined;
  readonly fsGroupChangePolicy: "Always" | "OnRootMismatch";
  /** Each is `name=value`. */
  readonly sysctls: readonly string[];
}

export interface ContainerSecurity extends Inherited {
  readonly isPrivileged: boolean;
  readonly allowsEscalation: boolean;
  readonly hasReadOnlyRoot: boolean;
  readonly addedCapabilities: readonly string[];
  readonly droppedCapabilities: readonly string[];
}

const maxId = 2 ** 31 - 1;

export function readPodSecurity(spec: Fields): PodSecurity {
  const context = spec.fields("securityContext");
  context?.oneOf("supplementalGroupsPolicy", "Merge");
  return {
    ...readInherited(context, undefined),
    supplementalGroups: context?.counts("supplementalGroups") ?? [],
    fsGroup: context?.count("fsGroup", maxId),
    fsGroupChangePolicy:
      context?.oneOf("fsGroupChangePolicy", "Always", "OnRootMismatch") ?? "Always",
    sysctls: (context?.list("sysctls") ?? []).map(readSysctl),
  };
}

export function readContainerSecurity(container: Fields, pod: PodSecurity): ContainerSecurity {
  const context = container.fields("securityContext");
  const capabilities = context?.fields("capabilities");
  context?.oneOf("procMount", "Default");
  return {
    ...readInherited(context, pod),
    isPrivileged: context?.flag("privileged") ?? false,
    allowsEscalation: context?.flag("allowPrivilegeEscalation") ?? true,
    hasReadOnlyRoot: context?.flag("readOnlyRootFilesystem") ?? false,
    addedCapabilities: capabilities?.texts("add") ?? [],
    droppedCapabilities: capabilities?.texts("drop") ?? [],
  };
}

function readInherited(context: Fields | undefined, pod: Inherited | undefined): Inherited {
  const seccomp = context?.fields("seccompProfile")?.oneOf("type", "RuntimeDefault", "Unconfined");
  // The runtime applies its own AppArmor profile wherever the host has AppArmor.
  context?.fields("appArmorProfile")?.oneOf("type", "RuntimeDefault");
  return {
    user: context?.count("runAsUser", 2 ** 32 - 1) ?? pod?.user,
    group: context?.count("runAsGroup", maxId) ?? pod?.group,
    mustNotBeRoot: context?.flag("runAsNonRoot") ?? pod?.mustNotBeRoot ?? false,
    seccomp: seccomp ?? pod?.seccomp,
  };
}

function readSysctl(sysctl: Fields): string {
  // The runtime splits this option at commas and quotes.
  const value = sysctl.required("value", /^[^,"\r\n]+$/);
  const name = sysctl.required("name", /^[\w./-]+$/);
  // In a name whose first separator is a slash, dots and slashes have swapped roles. The runtime
  // accepts only the other form.
  const hasSlashes = /^[^.]*\//.test(name);
  const dotted = hasSlashes ? name.replaceAll(/[./]/g, (sign) => (sign === "." ? "/" : ".")) : name;
  return `${dotted}=${value}`;
}
