/** etcdctl and the manual's scripts on the etcd face, and a cluster that moves there and back. */

import { execFile } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { createRaftBackend } from "@engenho/backend-raft";
import {
  etcd,
  etcdctl,
  goSuiteForTests,
  kubeApiserver,
  openWorkspace,
  postgres,
  serverForTests,
  startControlPlaneOn,
  startEtcd,
  startPostgres,
} from "@engenho/testbed";
import { describe, expect, test, vi } from "vitest";
import { engenhoScript, scriptWith } from "./manual-scripts.ts";
import { Api, type ApiObject, patiently, startFace } from "./real-plane.ts";
import { bin, names, start, temporaryDirectory } from "./support.ts";

const client = await serverForTests(etcdctl);
const etcdServer = await serverForTests(etcd);
const apiServer = await serverForTests(kubeApiserver);
const postgresServer = await serverForTests(postgres);
const envtestSuite = await goSuiteForTests("sigs.k8s.io/controller-runtime", "pkg/client");

const env = { ...process.env, PATH: `${dirname(client?.path ?? "")}:${process.env["PATH"]}` };
const asEtcd = ["--protocol", "etcd", "--port", "0"];

async function run(file: string, ...args: readonly string[]): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(file, args, { env });
  return stdout + stderr;
}

function copyKeys(from: string, to: string): Promise<string> {
  return run("sh", "-c", scriptWith("make-mirror"), "copy-keys.sh", from, to);
}

describe.skipIf(client === undefined)("etcdctl", () => {
  const serve = (...flags: readonly string[]): Promise<string> =>
    start(["serve", "memory:", ...asEtcd, ...flags]).shows(/--etcd-servers=(\S+)/);

  test("checks the face, and frees a full one", async () => {
    const url = await serve("--max-bytes", "5Ki");
    const ctl = (line: string) => run("etcdctl", `--endpoints=${url}`, ...line.split(" "));
    expect(await ctl("endpoint health --cluster")).toContain("is healthy");
    await ctl("put /registry/events/default/a 1");
    await ctl("put /registry/events/default/b 1");
    await expect(ctl("put c 1")).rejects.toThrow("database space exceeded");
    expect(await ctl("alarm list")).toContain("alarm:NOSPACE");
    expect(await ctl("del /registry/events --prefix")).toBe("2\n");
    expect(await ctl("defrag")).toContain("Finished");
    await ctl("alarm disarm");
    await ctl("put c 1");
    await using workspace = await openWorkspace();
    const saved = ctl(`snapshot save ${workspace.directory}/backup`);
    await expect(saved).rejects.toThrow(`engenho snapshot ${url}`);
  });

  test("copies a cluster over TLS", async () => {
    const directory = await temporaryDirectory();
    const [cert, key] = [join(directory, "cert"), join(directory, "key")];
    const request =
      "req -x509 -newkey ed25519 -nodes -subj /CN=etcd -addext subjectAltName=IP:127.0.0.1";
    await run("openssl", ...request.split(" "), "-keyout", key, "-out", cert);
    const tls = ["--tls-cert", cert, "--tls-key", key, "--client-ca", cert];
    const [from, to] = [await serve(...tls), await serve(...tls)];
    const variables = [`ETCDCTL_CACERT=${cert}`, `ETCDCTL_CERT=${cert}`, `ETCDCTL_KEY=${key}`];
    const withTls = (...args: readonly string[]) => run("env", ...variables, ...args);
    await withTls("etcdctl", `--endpoints=${from}`, "put", "/registry/a", "copied");
    const flags = [`--dest-cacert=${cert}`, `--dest-cert=${cert}`, `--dest-key=${key}`];
    await withTls("sh", "-c", scriptWith("make-mirror"), "copy-keys.sh", from, to, ...flags);
    expect(await withTls("etcdctl", `--endpoints=${to}`, "get", "/registry/a")).toContain("copied");
  });

  test("does not copy a cluster into another", async () => {
    const url = await serve();
    await run("etcdctl", `--endpoints=${url}`, "put", "/registry/namespaces/default", "1");
    const stderr = expect.stringContaining("already has");
    await expect(copyKeys(await serve(), url)).rejects.toMatchObject({ code: 1, stderr });
  });
});

test.runIf(envtestSuite && apiServer)(
  "envtest runs on the manual's script",
  { timeout: 400_000 },
  async () => {
    if (!envtestSuite || !apiServer) return;
    await using workspace = await openWorkspace();
    const { directory } = workspace;
    await writeFile(join(directory, "engenho"), engenhoScript, { mode: 0o755 });
    await writeFile(join(directory, "etcd"), scriptWith("--listen-client-urls"), { mode: 0o755 });
    const environment = {
      PATH: `${directory}:${env.PATH}`,
      HOME: directory,
      TMPDIR: directory,
      GOMAXPROCS: "1",
      TEST_ASSET_ETCD: join(directory, "etcd"),
      TEST_ASSET_KUBE_APISERVER: apiServer.path,
      KUBEBUILDER_CONTROLPLANE_START_TIMEOUT: "3m",
      KUBEBUILDER_CONTROLPLANE_STOP_TIMEOUT: "3m",
    };
    const inSources = ["--chdir", join(envtestSuite.moduleDirectory, "pkg/client")];
    const flags = ["-test.run=^TestClient$", "-ginkgo.no-color", "-ginkgo.focus=Client Create"];
    const suite = await workspace.start(
      "suite",
      "env",
      [...inSources, envtestSuite.path, ...flags],
      { environment },
    );
    await suite.ended;
    expect(workspace.endOfLog("suite")).toMatch(/SUCCESS! -- [1-9]\d* Passed/);
  },
);

const configMaps = "/api/v1/namespaces/default/configmaps";
const secrets = "/api/v1/namespaces/default/secrets";
const definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
/** The keys of this group are copied before their definition. */
const group = "acme.example.com";
const orders = `/apis/${group}/v1/namespaces/default/orders`;
const roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles";

/** Only resourceVersions may change in a move. */
async function objectsOf(api: Api): Promise<readonly ApiObject[]> {
  const paths = [configMaps, secrets, definitions, orders, roles, "/api/v1/namespaces"];
  const lists = await Promise.all(paths.map((path) => api.get(path)));
  const objects = lists.flatMap(({ items }) => items);
  return objects.map((one) => ({ ...one, metadata: { ...one.metadata, resourceVersion: "" } }));
}

async function fill(api: Api): Promise<void> {
  const schema = { openAPIV3Schema: { type: "object" } };
  await api.create(definitions, {
    metadata: { name: `orders.${group}` },
    spec: {
      group,
      scope: "Namespaced",
      names: { kind: "Order", plural: "orders" },
      versions: [{ name: "v1", served: true, storage: true, schema }],
    },
  });
  const order = { apiVersion: `${group}/v1`, kind: "Order", metadata: { name: "first" } };
  await expect.poll(async () => (await api.send("POST", orders, order)).code, patiently).toBe(201);
  await api.create(secrets, { metadata: { name: "word" }, stringData: { word: "swordfish" } });
  const event = { metadata: { name: "brief" }, involvedObject: { namespace: "default" } };
  await api.create("/api/v1/namespaces/default/events", event);
}

/** Creates ConfigMaps before, during and after a fault. Returns the acknowledged names. */
async function createThrough(api: Api, fault: () => void): Promise<readonly string[]> {
  const acknowledged: string[] = [];
  const write = async (writer: number): Promise<void> => {
    for (let round = 0; acknowledged.length < 80; round++) {
      const name = `load-${writer}-${round}`;
      const { code } = await api.send("POST", configMaps, { metadata: { name } });
      if (code === 201 && acknowledged.push(name) === 40) fault();
    }
  };
  await Promise.all([0, 1, 2, 3].map(write));
  return acknowledged;
}

test.runIf(client && etcdServer && apiServer && postgresServer)(
  "a cluster moves from etcd to PostgreSQL, survives a failover, and moves back",
  { timeout: 600_000 },
  async () => {
    if (!etcdServer || !apiServer || !postgresServer) return;
    await using workspace = await openWorkspace();
    await using database = await startPostgres(postgresServer);
    const store = `${database.address}?store=plane`;
    const startApiServer = async (url: string, ...flags: readonly string[]) => {
      const plane = await startControlPlaneOn([`--etcd-servers=${url}`, ...flags], {
        server: apiServer,
      });
      return { ...plane, api: new Api(plane, plane.token) };
    };

    await using source = await startEtcd({ server: etcdServer });
    const [sourceUrl = ""] = source.endpoints;
    await using onEtcd = await startApiServer(sourceUrl);
    await fill(onEtcd.api);
    const original = await objectsOf(onEtcd.api);
    await onEtcd.kill();
    const mistaken = `${sourceUrl.replace("http", "etcd")}/registry`;
    const warning = "a Kubernetes cluster's keys under /registry";
    await expect(run(process.execPath, bin, "get", "secrets", "-s", mistaken)).rejects.toThrow(
      warning,
    );
    const warned = once(process, "warning");
    await using mistakenStore = await createRaftBackend({
      endpoints: [sourceUrl],
      prefix: "registry",
    });
    expect(await warned).toMatchObject([{ code: "ENGENHO_KUBERNETES_KEYS" }]);
    await mistakenStore.close();

    const first = await startFace(workspace, [store, ...asEtcd]);
    await copyKeys(sourceUrl, first.url);
    const standby = await startFace(workspace, [store, ...asEtcd, "--standby"]);
    await using onFace = await startApiServer(standby.url, "--storage-media-type=application/json");
    await expect.poll(() => objectsOf(onFace.api), patiently).toEqual(original);
    const acknowledged = await createThrough(onFace.api, () => first.process.signal("SIGKILL"));
    await expect
      .poll(() => onFace.api.names(configMaps), patiently)
      .toEqual(expect.arrayContaining([...acknowledged]));
    expect(await names("orders", store)).toBe(`order.${group}/first`);
    const changed = await vi.waitFor(() => objectsOf(onFace.api), patiently);
    await onFace.kill();

    await using target = await startEtcd({ server: etcdServer });
    const [targetUrl = ""] = target.endpoints;
    await copyKeys(standby.url, targetUrl);
    await using back = await startApiServer(targetUrl);
    await expect.poll(() => objectsOf(back.api), patiently).toEqual(changed);
  },
);
