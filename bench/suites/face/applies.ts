/**
 * `kubectl apply` of a file with many ConfigMaps, first new and then unchanged, compared with a
 * real kube-apiserver.
 */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { createKubeFace } from "@engenho/kube-face";
import { createInMemoryBackend } from "@engenho/sdk";
import { etcd, kubeApiserver, kubectl, serverForTests, startControlPlane } from "@engenho/testbed";
import type { BenchCase, Contestant, Trial } from "../../src/bench-case.ts";

const client = await serverForTests(kubectl);
const server = await serverForTests(kubeApiserver);
const store = await serverForTests(etcd);
const run = promisify(execFile);

interface Served extends AsyncDisposable {
  /** The kubeconfig's content. */
  readonly kubeconfig: string;
}

async function openFace(): Promise<Served> {
  const backend = await createInMemoryBackend();
  const face = await createKubeFace(backend);
  return {
    kubeconfig: face.kubeconfig,
    async [Symbol.asyncDispose]() {
      await face.close();
      await backend.close();
    },
  };
}

async function openCluster(): Promise<Served> {
  if (server === undefined || store === undefined) throw new Error("kube-apiserver is missing");
  const plane = await startControlPlane({ server, etcd: store });
  const kubeconfig = await readFile(plane.kubeconfig, "utf8");
  return { kubeconfig, [Symbol.asyncDispose]: () => plane.close() };
}

/**
 * @param isNew Whether each run creates new objects. Otherwise it applies objects that already
 *   exist.
 */
async function open(
  serve: () => Promise<Served>,
  operations: number,
  isNew: boolean,
): Promise<Trial> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-bench-"));
  const served = await serve();
  const file = join(directory, "all.json");
  const env = { HOME: directory, KUBECONFIG: join(directory, "kubeconfig") };
  await writeFile(env.KUBECONFIG, served.kubeconfig, { mode: 0o600 });
  // By default kubectl parses the server's OpenAPI document twice for each object that exists. The
  // real one is large and the face's is small, so that would measure kubectl's parser. With this
  // flag kubectl does the same work for both servers.
  const args = ["apply", "--openapi-patch=false", "-f", file];
  const apply = (): Promise<unknown> => run(client?.path ?? "", args, { env });
  const write = (prefix: string): Promise<void> => {
    const items = Array.from({ length: operations }, (_, index) => ({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: `${prefix}-${index}` },
      data: { key: "value" },
    }));
    return writeFile(file, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  };
  await write("first");
  if (!isNew) await apply();
  let runs = 0;
  return {
    before: () => (isNew ? write(`run-${runs++}`) : undefined),
    run: apply,
    async close() {
      await served[Symbol.asyncDispose]();
      await rm(directory, { recursive: true });
    },
  };
}

function applies(name: string, isNew: boolean, operations: BenchCase["operations"]): BenchCase {
  const contestant = (who: string, serve: () => Promise<Served>): Contestant => ({
    name: who,
    open: (count) => open(serve, count, isNew),
  });
  return {
    name,
    measures: "seconds",
    operations,
    rounds: { full: 3, small: 2, tiny: 1 },
    isWarm: true,
    subject: contestant("face in memory", openFace),
    floor: contestant(`kube-apiserver ${server?.version}`, openCluster),
    bar: { atMost: 0.5 },
  };
}

const isPossible = client !== undefined && server !== undefined && store !== undefined;

export const applyCases: readonly BenchCase[] = isPossible
  ? [
      applies("kubectl apply, new ConfigMaps", true, { full: 1_000, small: 50, tiny: 2 }),
      applies("kubectl apply, the same again", false, { full: 1_000, small: 50, tiny: 2 }),
    ]
  : [];
