/** A container's probes, as calls of the Pod's script. */

import type { Pod } from "../pod.ts";
import type { Container } from "../spec/container.ts";
import { expand, type Variable } from "../spec/expansion.ts";
import type { HttpHandler, Probe } from "../spec/probes.ts";
import { call, podIp, steps } from "./shell.ts";

/**
 * Defines `startup_probe`, `liveness_probe` and `readiness_probe`, as far as the container has
 * them.
 */
export function probeFunctions(pod: Pod, container: Container): string {
  const functions = container.probes.map((probe) => {
    const run = call(
      "run_probe",
      probe.kind,
      probe.initialDelaySeconds,
      probe.periodSeconds,
      probe.timeoutSeconds,
      probe.successThreshold,
      probe.failureThreshold,
      probe.graceSeconds ?? pod.spec.graceSeconds,
      ...handlerWords(probe, container),
    );
    return steps(`${probe.kind}_probe`, [run]);
  });
  return functions.join("");
}

function handlerWords({ handler }: Probe, container: Container): readonly (string | number)[] {
  if (handler.type === "exec") {
    const variables = literalVariables(container);
    return ["probe_exec", ...handler.command.map((word) => expand(word, variables).text)];
  }
  const host = handler.host ?? podIp;
  if (handler.type === "tcp") return ["probe_tcp", host, handler.port];
  return [`probe_${handler.type}`, host, handler.port, httpRequest(handler, host)];
}

/** Kubernetes expands only variables with a literal value in a probe's command. */
function literalVariables({ environment }: Container): ReadonlyMap<string, Variable> {
  const variables = new Map<string, Variable>();
  for (const { name, source } of environment.variables)
    if ("template" in source) variables.set(name, { text: source.template, isSecret: false });
  return variables;
}

function httpRequest({ path, port, headers, host: given }: HttpHandler, host: string): string {
  const authority = given?.includes(":") === true ? `[${given}]` : host;
  const defaults = [
    { name: "Host", value: `${authority}:${port}` },
    { name: "User-Agent", value: "kube-probe/engenho" },
    { name: "Accept", value: "*/*" },
    { name: "Connection", value: "close" },
  ];
  const names = new Set(headers.map(({ name }) => name.toLowerCase()));
  const lines = [...defaults.filter(({ name }) => !names.has(name.toLowerCase())), ...headers].map(
    ({ name, value }) => `${name}: ${value}\r\n`,
  );
  const target = path.replaceAll(/[^!-~]+/gu, encodeURIComponent);
  return `GET ${target} HTTP/1.1\r\n${lines.join("")}\r\n`;
}
