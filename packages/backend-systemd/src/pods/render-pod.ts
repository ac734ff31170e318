/** Renders a Pod as one unit for its sandbox, which holds the network, and one unit for each container. */

import { createHash } from "node:crypto";
import { type StoredEntry, writeJson } from "@engenho/sdk";
import { manifestOf, refuse } from "../manifest.ts";
import type { Rendered, Unit } from "../unit.ts";
import { commandWords } from "../words.ts";
import type { Lookups } from "./configuration.ts";
import { type Container, dnsLabel, readContainer, type Volumes } from "./container.ts";
import { Fields } from "./fields.ts";
import { cleanupLines, type Runtime } from "./runtime.ts";
import { readVolumes } from "./volumes.ts";

/** systemd's `Restart=` value for each `restartPolicy`. */
const restarts = { Always: "always", OnFailure: "on-failure", Never: "no" };

/** A Pod's name and host. */
export interface PodContext {
  /** The name of its main unit without `.service`. It is also the Pod's name in podman. */
  readonly name: string;
  /** Its data directory, as the container runtime sees it. */
  readonly data: string;
  /** A Pod with a different `nodeName` is refused. */
  readonly hostname: string;
  readonly runtime: Runtime;
}

/** The settings that all units of a Pod share. */
type Pod = PodContext & { readonly graceSeconds: number; readonly restart: string };

/** @throws BackendError `invalid_manifest` if the Pod cannot be run as written. */
export function renderPod(entry: StoredEntry, context: PodContext, lookups: Lookups): Rendered {
  const manifest = new Fields(manifestOf(entry), "");
  const spec = manifest.fields("spec") ?? refuse("spec", "is missing");
  manifest.ignore("apiVersion", "kind", "metadata", "status");
  if ((spec.text("nodeName") ?? context.hostname) !== context.hostname)
    refuse("spec.nodeName", "is not this host's name: change or remove it");
  const policy = spec.text("restartPolicy", /^(Always|OnFailure|Never)$/) ?? "Always";
  const restart = restarts[policy as keyof typeof restarts];
  const graceSeconds = spec.count("terminationGracePeriodSeconds") ?? 30;
  const pod = { ...context, restart, graceSeconds };
  const hostname = spec.text("hostname", dnsLabel) ?? entry.ref.name.slice(0, 63);

  const data = new Map<string, Uint8Array>();
  const volumes = readVolumes(spec, context.data, lookups, data);
  const readContainers = (field: string): readonly Container[] =>
    spec
      .list(field)
      .map((fields) => readContainer(fields, { runtime: context.runtime, volumes, lookups }));
  const inits = readContainers("initContainers");
  const containers = readContainers("containers");
  if (containers.length === 0) refuse("spec.containers", "is missing");
  // Init containers run inside the sandbox's unit, so they cannot have settings of their own.
  if (inits.some(({ settings, ports }) => settings.length + ports.length > 0))
    refuse("spec.initContainers", "cannot have limits or a hostPort in the systemd backend");
  manifest.end();
  for (const { name, environmentFile } of [...inits, ...containers]) {
    if (data.has(`${name}.env`)) refuse("spec.containers", "has two containers with the same name");
    data.set(`${name}.env`, environmentFile);
  }

  // Environment variables are not in the unit files. The hash makes the unit change, and the Pod restart, when they do.
  const hash = createHash("sha256").update(writeJson(manifestOf(entry).get("spec") ?? null));
  const description = `Pod ${entry.ref.namespace}/${entry.ref.name} ${hash.digest("hex").slice(0, 16)}`;
  const sandbox = sandboxUnit(pod, { description, hostname, inits, containers, volumes });
  const units = [sandbox, ...containers.map((container) => containerUnit(pod, container))];
  return { units, data, waitsFor: lookups.missing[0] };
}

interface Sandbox {
  readonly description: string;
  readonly hostname: string;
  readonly inits: readonly Container[];
  readonly containers: readonly Container[];
  readonly volumes: Volumes;
}

function sandboxUnit(
  pod: Pod,
  { description, hostname, inits, containers, volumes }: Sandbox,
): Unit {
  const options = [`--hostname=${hostname}`, ...containers.flatMap(({ ports }) => ports)];
  const emptyDirectories = [...volumes.values()].flatMap(({ source, isEmpty }) =>
    isEmpty ? source : [],
  );
  const { name, runtime, restart } = pod;
  const needs = `network-online.target${runtime.name === "docker" ? " docker.service" : ""}`;
  const text = `[Unit]
Description=${description}
Wants=${needs} ${containers.map((each) => `${name}_${each.name}.service`).join(" ")}
After=${needs}
${supervision(pod, restart === "no" ? "no" : "always")}
${runtime.sandbox(name, commandWords(options))}
${inits.map((init) => initLines(pod, init)).join("\n")}
${emptyDirectories.map((path) => `${cleanupLines(`rm -rf ${path}`)}\nExecStartPre=mkdir -m 777 ${path}`).join("\n")}
[Install]
WantedBy=multi-user.target
`;
  const links = [`multi-user.target.wants/${name}.service`];
  return { name: `${name}.service`, text, links };
}

function initLines(pod: Pod, init: Container): string {
  return `${cleanupLines(`${pod.runtime.name} rm --force ${pod.name}_${init.name}`)}
ExecStartPost=${pod.runtime.name} run ${runWords(pod, init)}`;
}

function containerUnit(pod: Pod, container: Container): Unit {
  const name = `${pod.name}_${container.name}`;
  const text = `[Unit]
Description=Container ${container.name} of ${pod.name}
BindsTo=${pod.name}.service
After=${pod.name}.service
${[supervision(pod, pod.restart), ...container.settings].join("\n")}
${pod.runtime.container(name, runWords(pod, container))}
ExecStop=-${pod.runtime.name} stop ${name}
`;
  return { name: `${name}.service`, text, links: [] };
}

/** Ends `[Unit]` and begins `[Service]`. A start has no time limit, since it may pull an image. */
function supervision({ graceSeconds }: Pod, restart: string): string {
  return `StartLimitIntervalSec=0
[Service]
Restart=${restart}
RestartSec=500ms
TimeoutStartSec=infinity
TimeoutStopSec=${graceSeconds + 30}`;
}

function runWords(pod: Pod, { name, words }: Container): string {
  const identity = `--name=${pod.name}_${name} ${pod.runtime.join(pod.name)}`;
  const grace = `--stop-timeout=${pod.graceSeconds}`;
  return `--rm ${identity} ${grace} --env-file=${pod.data}/${name}.env ${commandWords(words)}`;
}
