/** `engenho serve`: makes kubectl work on a store, or starts the faces of a cluster file. */

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createKubeFace, type KubeFace } from "@engenho/kube-face";
import type { StoreBackend } from "@engenho/sdk";
import { applyAll } from "../apply-all.ts";
import { clientOf } from "../client.ts";
import { openFace } from "../cluster-file/open-face.ts";
import {
  type FacePlan,
  isClusterFile,
  readClusterFile,
} from "../cluster-file/read-cluster-file.ts";
import {
  type Command,
  exactly,
  filesOption,
  listOption,
  type Options,
  type Terminal,
  textOption,
  UsageError,
} from "../command.ts";
import { faceOptionsOf, listenerKeys } from "../listener.ts";
import { openFor } from "../open-store.ts";
import { withProgress } from "../progress.ts";
import { readFiles, type ReadManifest } from "../read-files.ts";
import { at } from "../read-input.ts";
import { counted } from "../table-text.ts";

/** Something to serve. All its files have been read, so a mistake in one opens no store. */
interface Service {
  readonly name: string;
  readonly manifests: readonly ReadManifest[];
  readonly open: () => Promise<StoreBackend>;
  readonly listen: (store: StoreBackend) => Promise<KubeFace | undefined>;
}

interface Started extends Service {
  readonly store: StoreBackend;
  readonly server: KubeFace | undefined;
  /** How many manifests the store refused. */
  readonly refused: number;
}

export const serve: Command = {
  name: "serve",
  usage: "ADDRESS | cluster.yaml",
  help: "makes kubectl work on a store, or starts a file's faces",
  options: {
    port: { type: "string", short: "p", value: "PORT", help: "default: 8001" },
    filename: { ...filesOption, help: "manifests to apply before: a file, a directory or -" },
    host: { type: "string", value: "HOST", help: "default: 127.0.0.1; others take the next three" },
    "tls-cert": { type: "string", value: "FILE", help: "a certificate for the host, in PEM" },
    "tls-key": { type: "string", value: "FILE", help: "its key" },
    "token-file": { type: "string", value: "FILE", help: "a file with what clients must show" },
  },
  async run(values, options, terminal) {
    const [address = ""] = exactly(values, "one ADDRESS");
    if (!isClusterFile(address))
      return start([await ofAddress(address, options, terminal)], [], terminal);
    const [flag] = Object.keys(options);
    if (flag !== undefined)
      throw new UsageError(
        `--${flag} does not go with a cluster file: each face has its settings there`,
      );
    const plans = await readClusterFile(address, terminal);
    return start(await Promise.all(plans.map((plan) => ofPlan(plan, terminal))), [], terminal);
  },
};

async function ofAddress(address: string, options: Options, terminal: Terminal): Promise<Service> {
  const listener = Object.fromEntries(listenerKeys.map((key) => [key, textOption(options, key)]));
  const faceOptions = await faceOptionsOf(listener);
  return {
    name: address,
    manifests: await readFiles(listOption(options, "filename")),
    open: () => openFor(terminal, address, "create"),
    listen: (store) => createKubeFace(store, faceOptions),
  };
}

async function ofPlan(plan: FacePlan, terminal: Terminal): Promise<Service> {
  const { declaration, listener } = plan;
  const name = `${declaration.name} (${declaration.kind.protocol})`;
  const faceOptions = listener && (await at(listener.place, () => faceOptionsOf(listener.value)));
  const files = plan.manifests.map(({ place, value }) => at(place, () => readFiles([value])));
  return {
    name,
    manifests: (await Promise.all(files)).flat(),
    open: () =>
      withProgress(terminal, `opening ${name}`, (onProgress) => openFace(plan, { onProgress })),
    listen: async (store) =>
      listener && at(listener.place, () => createKubeFace(store, faceOptions)),
  };
}

/** Recursive, so that all close in reverse order: Node 22 has no AsyncDisposableStack. */
async function start(
  [service, ...rest]: readonly Service[],
  started: readonly Started[],
  terminal: Terminal,
): Promise<void> {
  if (service === undefined) return announceAndWait(started, terminal);
  await using store = await service.open();
  let refused = 0;
  if (service.manifests.length > 0) {
    await using client = await clientOf(store);
    refused = await applyAll(client, service.manifests, undefined, {
      ...terminal,
      print: terminal.tell,
    });
  }
  await using server = await service.listen(store);
  await start(rest, [...started, { ...service, store, server, refused }], terminal);
}

async function announceAndWait(started: readonly Started[], terminal: Terminal): Promise<void> {
  for (const { name, store, server } of started)
    if (server === undefined)
      terminal.tell(`${name} has ${counted(store.resourceCount(), "resource")}`);
  if (started.every(({ server }) => server === undefined)) {
    const refused = started.reduce((sum, one) => sum + one.refused, 0);
    if (refused > 0) throw new Error(`${counted(refused, "manifest")} could not be applied`);
    return;
  }
  const ended = terminal.untilEnded();
  const directory = await mkdtemp(join(tmpdir(), "engenho-"));
  try {
    for (const [index, { name, server }] of started.entries()) {
      if (server === undefined) continue;
      const kubeconfig = join(directory, index === 0 ? "kubeconfig" : `kubeconfig-${index + 1}`);
      await writeFile(kubeconfig, server.kubeconfig, { mode: 0o600 });
      terminal.tell(`${name} is at ${server.url}, until Ctrl-C. In another terminal:\n`);
      terminal.print(`export KUBECONFIG=${quoted(kubeconfig)}`);
      terminal.tell("kubectl get all --all-namespaces");
    }
    await ended;
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/** As one word of a shell. */
function quoted(text: string): string {
  return /^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
