/** The faces where the system does not show who owns a connection, as on macOS and Windows. */

import { chmod, chown, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { freePorts, helm, kubectl, serverForTests } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import {
  type Command,
  engenho,
  hidingOwners,
  isRoot,
  run,
  startServer,
  statusFor,
} from "./other-users.ts";
import { configMap, directoryWith, fileWith, temporaryDirectory } from "./support.ts";
import { tlsFlags } from "./tls-flags.ts";

const realKubectl = await serverForTests(kubectl);
const realHelm = await serverForTests(helm);

const hidden = hidingOwners["in a user namespace that maps no user"];
const secrets = "/api/v1/namespaces/default/secrets";
const serve = [...engenho, "serve", "memory:"];

function kubectlWith(kubeconfig: string, line: string) {
  const flags = ["--cache-dir=", "--kubeconfig", kubeconfig];
  return run([realKubectl?.path ?? "", ...flags, ...line.split(" ")]);
}

function program(source: string): Command {
  const imports = `import { createEtcdFace } from "${import.meta.resolve("@engenho/etcd-face")}";
    import { createKubeFace } from "${import.meta.resolve("@engenho/kube-face")}";
    import { createInMemoryBackend } from "${import.meta.resolve("@engenho/sdk")}";
    const store = await createInMemoryBackend({ defaultNamespace: "default" });`;
  const flags = ["--conditions=@engenho/source", "--input-type=module"];
  return [...hidden, process.execPath, ...flags, "--eval", imports + source];
}

describe.runIf(isRoot && realKubectl)("the command's simulated API", () => {
  test.for(Object.entries(hidingOwners))("requires a token %s", async ([, prefix]) => {
    const { url, kubeconfig } = await startServer([...prefix, ...serve, "--port", "0"]);
    expect(url).toMatch(/^https:/);
    expect(await statusFor([], url + secrets)).toBe(401);
    expect(await statusFor([], `${url}/readyz`)).toBe(200);
    expect(await kubectlWith(kubeconfig, "get secrets")).toMatchObject({ status: 0 });
  });

  test("requires a token also with the user's certificate, unless every user is admitted", async () => {
    const command = [...hidden, ...serve, "--port", "0"];
    const withTls = await startServer([...command, ...(await tlsFlags()).server]);
    expect(await statusFor([], withTls.url + secrets)).toBe(401);
    expect(await kubectlWith(withTls.kubeconfig, "get secrets")).toMatchObject({ status: 0 });
    const open = await startServer([...command, "--allow-local-users"]);
    expect((await fetch(open.url + secrets)).status).toBe(200);
  });

  test("keeps its credentials across restarts, until their file is damaged", async () => {
    const [port] = await freePorts(1);
    const state = await temporaryDirectory();
    const start = () =>
      startServer([...hidden, ...serve, "--port", `${port}`], { XDG_STATE_HOME: state });
    const first = await start();
    const kubeconfig = await fileWith("kubeconfig", await readFile(first.kubeconfig));
    await first.stop();
    const saved = join(state, "engenho", `serve-${port}.json`);
    expect((await stat(saved)).mode & 0o777).toBe(0o600);

    const second = await start();
    expect(await kubectlWith(kubeconfig, "get secrets")).toMatchObject({ status: 0 });
    await second.stop();

    await writeFile(saved, "{}");
    const third = await start();
    expect(await kubectlWith(kubeconfig, "get secrets")).toMatchObject({ status: 1 });
    expect(await kubectlWith(third.kubeconfig, "get secrets")).toMatchObject({ status: 0 });
  });

  test.for([
    { uid: 65_534, mode: 0o600 },
    { uid: 0, mode: 0o640 },
  ])("replaces credentials that another user may know: %o", async ({ uid, mode }) => {
    const [port] = await freePorts(1);
    const state = await temporaryDirectory();
    const saved = join(state, "engenho", `serve-${port}.json`);
    const savedByServer = async (): Promise<string> => {
      const command = [...hidingOwners["without /proc"], ...serve, "--port", `${port}`];
      await (await startServer(command, { XDG_STATE_HOME: state })).stop();
      return readFile(saved, "utf8");
    };
    const known = await savedByServer();
    await Promise.all([chown(saved, uid, 0), chmod(saved, mode)]);
    expect(await savedByServer()).not.toBe(known);
    expect(await stat(saved)).toMatchObject({ uid: 0, mode: 0o100600 });
  });

  test("starts closed even if it cannot save its credentials", async () => {
    const [port] = await freePorts(1);
    const variables = { XDG_STATE_HOME: await fileWith("file", "") };
    const server = await startServer([...hidden, ...serve, "--port", `${port}`], variables);
    expect(server.output()).toContain("set XDG_STATE_HOME");
    expect(await statusFor([], server.url + secrets)).toBe(401);
  });
});

test.runIf(isRoot && realKubectl && realHelm)("a program's face has a secret path", async () => {
  const kubeconfig = await fileWith("kubeconfig", "");
  const server = await startServer(
    program(`const face = await createKubeFace(store, { log: console.error, logRequests: true });
      process.getBuiltinModule("fs").writeFileSync("${kubeconfig}", face.kubeconfig);
      console.log("It is at " + face.url + ", until Ctrl-C. KUBECONFIG=${kubeconfig}");`),
  );
  const { origin, pathname } = new URL(server.url);
  expect((await fetch(server.url + secrets)).status).toBe(200);
  for (const wrong of ["", pathname.slice(0, -1), `/${"0".repeat(pathname.length - 1)}`, "/readyz"])
    expect((await fetch(origin + wrong + secrets)).status, wrong).toBe(403);
  for (const open of [`${origin}/readyz`, `${origin}/metrics`, `${server.url}/readyz`])
    expect((await fetch(open)).status, open).toBe(200);

  const manifest = await fileWith("a.yaml", configMap("a"));
  expect(await kubectlWith(kubeconfig, `apply -f ${manifest}`)).toMatchObject({ status: 0 });
  const chart = await directoryWith({
    "Chart.yaml": "{ apiVersion: v2, name: b, version: 1.0.0 }",
    "templates/b.yaml": configMap("b"),
  });
  const install = [realHelm?.path ?? "", "install", "b", chart, "--kubeconfig", kubeconfig];
  expect(await run(install, { HOME: await temporaryDirectory() })).toMatchObject({ status: 0 });
  expect(await run([...engenho, "get", "cm", "-o", "name", "-s", server.url])).toEqual({
    status: 0,
    output: "configmap/a\nconfigmap/b\n",
  });
  const socket = new WebSocket(`${server.url}/api/v1/watch/configmaps`);
  const event = await new Promise<MessageEvent>((resolve) =>
    socket.addEventListener("message", resolve),
  );
  socket.close();
  expect(JSON.parse(event.data)).toMatchObject({ type: "ADDED" });
  expect(server.output().split(pathname), "only the program prints the secret").toHaveLength(2);
});

describe.runIf(isRoot)("the etcd face", () => {
  test("of the command creates no store until it is told whom to admit", async () => {
    const store = join(await temporaryDirectory(), "store");
    const command = [...hidden, ...engenho, "serve", store, "--protocol", "etcd", "--port", "0"];
    expect(await run(command)).toEqual({
      status: 2,
      output: expect.stringMatching(/--client-ca to require certificates, or --allow-local-users/),
    });
    await expect(stat(store)).rejects.toThrow("ENOENT");
    const open = await startServer([...command, "--allow-local-users"]);
    expect((await fetch(`${open.url}/engenho/v1/snapshot`)).status).toBe(200);
    await open.stop();
    const { server, cert } = await tlsFlags();
    expect((await startServer([...command, ...server, "--client-ca", cert])).url).toMatch(
      /^https:/,
    );
  });

  test("of a program needs tls or allowLocalUsers", async () => {
    const source = `await createEtcdFace(store).then((face) => face.close(), (error) => console.log(String(error)));
      const face = await createEtcdFace(store, { allowLocalUsers: true });
      console.log((await fetch(face.url + "/engenho/v1/snapshot")).status);
      await face.close();`;
    expect((await run(program(source))).output).toMatch(/^TypeError: .*allowLocalUsers.*\n200\n$/);
  });
});
