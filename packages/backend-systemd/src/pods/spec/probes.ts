/** A container's startup, liveness and readiness probes. */

import type { Fields } from "./fields.ts";
import { maxPort, type Port } from "./ports.ts";

const probeKinds = ["startup", "liveness", "readiness"] as const;

export interface Probe {
  readonly kind: (typeof probeKinds)[number];
  readonly handler: Handler;
  readonly initialDelaySeconds: number;
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly successThreshold: number;
  readonly failureThreshold: number;
  /** Overrides the Pod's grace period when this probe stops the container. */
  readonly graceSeconds: number | undefined;
}

interface Endpoint {
  /** Undefined: the Pod's address. */
  readonly host: string | undefined;
  readonly port: number;
}

export interface HttpHandler extends Endpoint {
  readonly type: "http" | "https";
  readonly path: string;
  readonly headers: readonly { readonly name: string; readonly value: string }[];
}

type Handler =
  | { readonly type: "exec"; readonly command: readonly string[] }
  | ({ readonly type: "tcp" } & Endpoint)
  | HttpHandler;

export function readProbes(container: Fields, ports: readonly Port[]): readonly Probe[] {
  return probeKinds.flatMap((kind) => {
    const field = `${kind}Probe`;
    const probe = container.has(field) ? container.fields(field) : undefined;
    if (probe === undefined) return [];
    // As in Kubernetes, zero selects the default.
    const settings = {
      initialDelaySeconds: probe.count("initialDelaySeconds") ?? 0,
      periodSeconds: probe.count("periodSeconds") || 10,
      timeoutSeconds: probe.count("timeoutSeconds") || 1,
      successThreshold: probe.count("successThreshold") || 1,
      failureThreshold: probe.count("failureThreshold") || 3,
      graceSeconds: probe.count("terminationGracePeriodSeconds"),
    };
    const handler = readHandler(probe, ports);
    if (handler !== undefined) return [{ kind, handler, ...settings }];
    container.refuse(field, "needs exec, httpGet or tcpSocket");
    return [];
  });
}

function readHandler(probe: Fields, ports: readonly Port[]): Handler | undefined {
  const exec = probe.fields("exec");
  if (exec !== undefined) {
    const command = exec.texts("command");
    if (command.length === 0) exec.refuse("command", "is missing");
    return { type: "exec", command };
  }
  const http = probe.fields("httpGet");
  if (http !== undefined) {
    const headers = http.list("httpHeaders").map((header) => ({
      name: header.required("name", /^[\w!#$%&'*+.^`|~-]+$/),
      value: header.text("value", /^[^\r\n]*$/) ?? "",
    }));
    const type = http.oneOf("scheme", "HTTP", "HTTPS") === "HTTPS" ? "https" : "http";
    const path = http.text("path") ?? "/";
    return {
      type,
      ...readEndpoint(http, ports),
      path: path.startsWith("/") ? path : `/${path}`,
      headers,
    };
  }
  const tcp = probe.fields("tcpSocket");
  return tcp && { type: "tcp", ...readEndpoint(tcp, ports) };
}

function readEndpoint(action: Fields, ports: readonly Port[]): Endpoint {
  const host = action.text("host", /^[\w:][\w.:-]*$/);
  const name = action.isText("port") ? action.required("port") : undefined;
  const port =
    name === undefined
      ? action.count("port", maxPort)
      : ports.find((each) => each.name === name)?.containerPort;
  if (!port) action.refuse("port", "must be a number, or the name of one of the container's ports");
  return { host, port: port ?? 0 };
}
