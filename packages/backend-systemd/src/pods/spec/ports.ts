/** A container's ports. */

import { isIP } from "node:net";
import type { Fields } from "./fields.ts";

export interface Port {
  readonly name: string | undefined;
  readonly containerPort: number;
  /** Only a port with a host port is reachable from other machines. */
  readonly hostPort: number | undefined;
  readonly hostIp: string | undefined;
  readonly protocol: "TCP" | "UDP";
}

export const maxPort = 65_535;

export function readPorts(container: Fields, usesHostNetwork: boolean): readonly Port[] {
  return container.list("ports").map((port) => {
    const containerPort = port.count("containerPort", maxPort) ?? 0;
    if (containerPort === 0) port.refuse("containerPort", "is missing");
    const hostPort = port.count("hostPort", maxPort) || undefined;
    if (usesHostNetwork && hostPort !== undefined && hostPort !== containerPort)
      port.refuse("hostPort", "must equal containerPort when hostNetwork is true");
    const hostIp = port.text("hostIP");
    if (hostIp !== undefined && isIP(hostIp) === 0) port.refuse("hostIP", "must be an IP address");
    return {
      name: port.text("name"),
      containerPort,
      hostPort: usesHostNetwork ? undefined : hostPort,
      hostIp,
      protocol: port.oneOf("protocol", "TCP", "UDP") ?? "TCP",
    };
  });
}
