/** A Pod as units: one for its sandbox, which holds its network, and one for each container. */

import { createHash } from "node:crypto";
import { type StoredEntry, writeJson } from "@engenho/sdk";
import { manifestOf, refuse } from "../manifest.ts";
import type { Rendered, Unit } from "../unit.ts";
import { commandWords } from "../words.ts";
import type { Lookups } from "./configuration.ts";
import { type Container, label, readContainer } from "./container.ts";
import { Fields } from "./fields.ts";
import { around, type Runtime } from "./runtime.ts";
import { readVolumes } from "./volumes.ts";

/** When systemd starts a container again. */
const restarts = { Always: "always", OnFailure: "on-failure", Never: "no" };

/** Where a pod is and what it is called. */
export interface PodPlace {
  /** Of its first unit, without `.service`; podman calls the pod so too. */
  readonly name: string;
  /** Where its data is, as podman sees it. */
  readonly data: string;
  /** Pods that ask for another node are refused. */
  readonly hostname: string;
  readonly runtime: Runtime;
}

/** What is the same for all units of a pod. */
type Pod = PodPlace & { readonly graceSeconds: number; readonly restart: string };

/** @throws BackendError `invalid_manifest` for whatever systemd and podman would not do. */
export function renderPod(entry: StoredEntry, place: PodPlace, lookups: Lookups): Rendered {
  const manifest = new Fields(manifestOf(entry), "");
  const spec = manifest.fields("spec") ?? refuse("spec", "is missing");
  manifest.ignore("apiVersion", "kind", "metadata", "status");
  if ((spec.text("nodeName") ?? place.hostname) !== place.hostname)
    refuse("spec.nodeName", "is another host than this one");
  const policy = spec.text("restartPolicy", /^(Always|OnFailure|Never)$/) ?? "Always";
  const restart = restarts[policy as keyof typeof restarts];
  const graceSeconds = spec.count("terminationGracePeriodSeconds") ?? 30;
  const pod = { ...place, restart, graceSeconds };
  const hostname = spec.text("hostname", label) ?? entry.ref.name.slice(0, 63);

  const data = new Map<string, Uint8Array>();
  const volumes = readVolumes(spec, place, lookups, data);
  const [inits = [], containers = []] = ["initContainers", "containers"].map((field) =>
    spec.list(field).map((fields) => readContainer(fields, { ...place, volumes, lookups })),
  );
  if (containers.length === 0) refuse("spec.containers", "is missing");
  // They run in the unit of the sandbox, before anything else does.
  if (inits.some(({ settings, ports }) => settings.length + ports.length > 0))
    refuse("spec.initContainers", "cannot have limits or a hostPort here");
  manifest.end();
  for (const { name, environmentFile } of [...inits, ...containers]) {
    if (data.has(`${name}.env`)) refuse("spec.containers", "has two of one name");
    data.set(`${name}.env`, environmentFile);
  }

  // Variables stand in no unit, and a pod with others is another pod.
  const hash = createHash("sha256").update(writeJson(manifestOf(entry).get("spec") ?? null));
  const description = `Pod ${entry.ref.namespace}/${entry.ref.name} ${hash.digest("hex").slice(0, 16)}`;
  const options = [`--hostname=${hostname}`, ...containers.flatMap(({ ports }) => ports)];
  const empty = [...volumes.values()].flatMap(({ source, isEmpty }) => (isEmpty ? source : []));
  const { name, runtime } = pod;
  const needs = `network-online.target${runtime.name === "docker" ? " docker.service" : ""}`;
  const text = `[Unit]
Description=${description}
Wants=${needs} ${containers.map((each) => `${name}_${each.name}.service`).join(" ")}
After=${needs}
${supervision(pod, restart === "no" ? "no" : "always")}
${runtime.sandbox(name, commandWords(options))}
${inits.map((init) => initLines(pod, init)).join("\n")}
${empty.map((path) => `${around(`rm -rf ${path}`)}\nExecStartPre=mkdir -m 777 ${path}`).join("\n")}
[Install]
WantedBy=multi-user.target
`;
  const links = [`multi-user.target.wants/${name}.service`];
  const others = containers.map((each) => containerUnit(pod, each));
  const units = [{ name: `${name}.service`, text, links }, ...others];
  return { units, data, waitsFor: lookups.missing[0] };
}

function initLines(pod: Pod, init: Container): string {
  return `${around(`${pod.runtime.name} rm --force ${pod.name}_${init.name}`)}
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
  const place = `--name=${pod.name}_${name} ${pod.runtime.join(pod.name)}`;
  const grace = `--stop-timeout=${pod.graceSeconds}`;
  return `--rm ${place} ${grace} --env-file=${pod.data}/${name}.env ${commandWords(words)}`;
}
