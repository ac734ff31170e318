/** Reading the server and credentials from a kubeconfig. */

import { chmod, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import os, { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { findAccess } from "../src/access/find-access.ts";
import { certificate } from "./certificate.ts";

async function directory(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "engenho-kubeconfig-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  return path;
}

/** A kubeconfig with one context, which has this user. */
function configOf(name: string, user: string, cluster = ""): string {
  return `apiVersion: v1
kind: Config
current-context: ${name}
clusters:
- name: ${name}
  cluster: {server: "https://${name}.test:6443"${cluster}}
users:
- name: ${name}
  user: ${user}
contexts:
- name: ${name}
  context: {cluster: ${name}, user: ${name}}
`;
}

test("the current context is used unless another one is named", async () => {
  const at = await directory();
  const first = join(at, "first");
  const second = join(at, "second");
  // With a byte order mark and CRLF, as Windows tools save it.
  await writeFile(first, `\ufeff${configOf("one", "{token: 1a}").replaceAll("\n", "\r\n")}`);
  const ofShop = configOf("two", "{username: ada, password: 'pa:ss'}");
  await writeFile(second, ofShop.replace("user: two}", "user: two, namespace: shop}"));
  const environment = { KUBECONFIG: `${join(at, "missing")}:${first}:${second}` };
  const one = await findAccess({}, environment);
  expect(one.server.href).toBe("https://one.test:6443/");
  expect(await one.authorization(false)).toBe("Bearer 1a");
  expect(one.namespace).toBeUndefined();
  const two = await findAccess({ context: "two" }, environment);
  expect(two.namespace).toBe("shop");
  expect(two.server.host).toBe("two.test:6443");
  expect(await two.authorization(false)).toBe(`Basic ${btoa("ada:pa:ss")}`);
  await expect(findAccess({ context: "three" }, environment)).rejects.toThrow(
    /has no "three" among its contexts \(.*one.*\)/,
  );
});

test("paths are relative to the kubeconfig, and a token file is reread after a refusal", async () => {
  const at = await directory();
  await writeFile(join(at, "ca.pem"), "the authority");
  await writeFile(join(at, "token"), "first\n");
  const cluster = ", certificate-authority: ca.pem, tls-server-name: api";
  await writeFile(join(at, "config"), configOf("one", "{tokenFile: token}", cluster));
  const access = await findAccess({ kubeconfig: join(at, "config") }, {});
  expect(await access.tls()).toEqual({
    ca: Buffer.from("the authority"),
    servername: "api",
    rejectUnauthorized: true,
  });
  expect(await access.authorization(false)).toBe("Bearer first");
  await writeFile(join(at, "token"), "second\n");
  expect(await access.authorization(false)).toBe("Bearer first");
  expect(await access.authorization(true)).toBe("Bearer second");
});

test("a plugin runs again only when its credential is refused", async () => {
  const at = await directory();
  await writeFile(
    join(at, "plugin"),
    `#!/bin/sh
echo "$1 $WORD $KUBERNETES_EXEC_INFO" >> "$(dirname "$0")/calls"
echo '{"kind":"ExecCredential","status":{"token":"t'$(wc -l < "$(dirname "$0")/calls" | tr -d ' ')'"}}'
`,
  );
  await chmod(join(at, "plugin"), 0o755);
  const exec = `{exec: {command: ./plugin, args: [get-token], env: [{name: WORD, value: "a b"}], provideClusterInfo: true}}`;
  await writeFile(join(at, "config"), configOf("one", exec));
  const access = await findAccess({ kubeconfig: join(at, "config") }, {});
  const tokens = [false, false, true].map((isRefused) => () => access.authorization(isRefused));
  for (const [index, token] of ["t1", "t1", "t2"].entries())
    expect(await tokens[index]?.()).toBe(`Bearer ${token}`);
});

test("a failing plugin's error is reported, and its output is not", async () => {
  const at = await directory();
  await writeFile(
    join(at, "plugin"),
    "#!/bin/sh\necho secret\necho 'run: sso login' >&2\nexit 1\n",
  );
  await chmod(join(at, "plugin"), 0o755);
  await writeFile(join(at, "config"), configOf("one", "{exec: {command: ./plugin}}"));
  const access = await findAccess({ kubeconfig: join(at, "config") }, {});
  const error = await access.authorization(false).catch((thrown: unknown) => String(thrown));
  expect(error).toMatch(/\[permission_denied\].*run: sso login$/);
  expect(error).not.toContain("secret");
  await writeFile(
    join(at, "config"),
    configOf("one", "{exec: {command: no-such-plugin, installHint: get it}}"),
  );
  const missing = await findAccess({ kubeconfig: join(at, "config") }, {});
  await expect(missing.authorization(false)).rejects.toThrow(/no-such-plugin .*: get it$/);
});

test("an unusable kubeconfig is reported with the reason", async () => {
  const at = await directory();
  const config = join(at, "config");
  const opened = async (text: string): Promise<unknown> => {
    await writeFile(config, text);
    return findAccess({ kubeconfig: config }, {});
  };
  await expect(opened("a: [")).rejects.toThrow(/config cannot be read as a kubeconfig: /);
  await expect(opened("")).rejects.toThrow(/has no current-context/);
  await expect(opened(configOf("one", "{}").replace("https", "http"))).rejects.toThrow(
    /https:\/\//,
  );
  await expect(opened(configOf("one", "{auth-provider: {name: gcp}}"))).rejects.toThrow(
    /auth-provider/,
  );
  await expect(opened(configOf("one", "{}", ", proxy-url: 'http://a'"))).rejects.toThrow(/proxy/);
  await expect(opened(configOf("one", "{token: a, as: ada}"))).rejects.toThrow(/field as/);
  await expect(findAccess({ kubeconfig: join(at, "none") }, {})).rejects.toThrow(
    /no kubeconfig at/,
  );
});

test("a plugin's prompt is shown, and it receives the cluster's exec extension and server name", async () => {
  const at = await directory();
  const script = `#!/bin/sh
echo "enter the code ABCD" >&2
echo "$KUBERNETES_EXEC_INFO" > "$(dirname "$0")/info"
echo '{"status":{"token":"t"}}'
`;
  await writeFile(join(at, "plugin"), script, { mode: 0o755 });
  const user = "{exec: {command: ./plugin, provideClusterInfo: true, interactiveMode: Never}}";
  const extension = "{name: client.authentication.k8s.io/exec, extension: {audience: shop}}";
  const cluster = `, tls-server-name: api, extensions: [${extension}]`;
  await writeFile(join(at, "config"), configOf("one", user, cluster));
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const access = await findAccess({ kubeconfig: join(at, "config") }, {});
  expect(await access.authorization(false)).toBe("Bearer t");
  expect(write).toHaveBeenCalledWith("enter the code ABCD\n");
  expect(JSON.parse(await readFile(join(at, "info"), "utf8")).spec).toEqual({
    interactive: false,
    cluster: {
      server: "https://one.test:6443",
      "tls-server-name": "api",
      config: { audience: "shop" },
    },
  });
});

test.for([
  ["token: 1a", "Bearer 1a"],
  ["client-certificate-data: YQ==, client-key-data: YQ==", undefined],
])("a user with %s does not need the plugin", async ([credential, header]) => {
  const kubeconfig = join(await directory(), "config");
  await writeFile(kubeconfig, configOf("one", `{${credential}, exec: {command: no-such-plugin}}`));
  const access = await findAccess({ kubeconfig }, {});
  await access.tls();
  expect(await access.authorization(false)).toBe(header);
});

test.for([
  ["{}", ", certificate-authority: gone"],
  ["{tokenFile: gone}", ""],
  ["{client-certificate: gone, client-key: gone}", ""],
] as const)("a missing file is named: %s%s", async ([user, cluster]) => {
  const at = await directory();
  await writeFile(join(at, "config"), configOf("one", user, cluster));
  const using = findAccess({ kubeconfig: join(at, "config") }, {}).then(async (access) => {
    await access.tls();
    await access.authorization(false);
  });
  await expect(using).rejects.toMatchObject({
    code: "unavailable",
    retryable: false,
    reason: expect.stringContaining(`${join(at, "gone")} does not exist`),
  });
});

test("a kubeconfig that PowerShell has saved as UTF-16 is read", async () => {
  const kubeconfig = join(await directory(), "config");
  await writeFile(kubeconfig, `\ufeff${configOf("one", "{token: 1a}")}`, "utf16le");
  expect((await findAccess({ kubeconfig }, {})).server.host).toBe("one.test:6443");
});

test("a Pod without a kubeconfig uses its service account", async () => {
  const at = await directory();
  const files = { token: "of-pod", namespace: "shop", "ca.crt": "the authority" };
  for (const [name, text] of Object.entries(files)) await writeFile(join(at, name), text);
  const environment = { KUBECONFIG: join(at, "none"), KUBERNETES_SERVICE_HOST: "::1" };
  const access = await findAccess({}, environment, at);
  expect([access.server.href, access.namespace]).toEqual(["https://[::1]/", "shop"]);
  expect(await access.authorization(false)).toBe("Bearer of-pod");
  expect(await access.tls()).toEqual({ ca: Buffer.from("the authority") });
  await expect(findAccess({ context: "a" }, environment, at)).rejects.toThrow(/no kubeconfig/);
});

test("a user without a home directory has no kubeconfig, and a Pod's namespace may be a variable", async () => {
  // Only a user id that the system does not know has none.
  const homedir = vi.spyOn(os, "homedir").mockImplementation(() => {
    throw new Error("uv_os_homedir returned ENOENT");
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    homedir.mockRestore();
    syncBuiltinESMExports();
  });
  const at = await directory();
  await expect(findAccess({}, {}, at)).rejects.toThrow(/no home directory; set KUBECONFIG/);
  await writeFile(join(at, "token"), "of-pod");
  const environment = { KUBERNETES_SERVICE_HOST: "::1", POD_NAMESPACE: "shop" };
  expect(await findAccess({}, environment, at)).toMatchObject({ namespace: "shop" });
});

test("a token that was read from a file loses its line break", async () => {
  const access = await findAccess({ endpoint: "https://one.test", bearerToken: "1a\r\n" });
  expect(await access.authorization(false)).toBe("Bearer 1a");
});

test.for([
  ...["true", '"true"', "yes"].map((value) => ({ value, verifies: false })),
  ...["false", '"false"', '"no"', "0", '"0"', '""', "null"].map((value) => ({
    value,
    verifies: true,
  })),
])("insecure-skip-tls-verify: $value verifies: $verifies", async ({ value, verifies }) => {
  const kubeconfig = join(await directory(), "config");
  await writeFile(
    kubeconfig,
    configOf("one", "{token: a}", `, insecure-skip-tls-verify: ${value}`),
  );
  const access = await findAccess({ kubeconfig }, {});
  expect(await access.tls()).toMatchObject({ rejectUnauthorized: verifies });
});

test("a renewed client certificate is used once its key is there too", async () => {
  const at = await directory();
  const kubeconfig = join(at, "config");
  await writeFile(kubeconfig, configOf("one", "{client-certificate: cert, client-key: key}"));
  const [first, second] = [await certificate(), await certificate()];
  await writeFile(join(at, "cert"), first.cert);
  await writeFile(join(at, "key"), first.key);
  const access = await findAccess({ kubeconfig }, {});
  expect(await access.tls()).toMatchObject(first);
  await writeFile(join(at, "cert"), second.cert);
  await rm(join(at, "key"));
  expect(await access.tls()).toMatchObject(first);
  await writeFile(join(at, "key"), second.key);
  expect(await access.tls()).toMatchObject(second);
});

test("a server without TLS is refused", async () => {
  const kubeconfig = join(await directory(), "config");
  await writeFile(kubeconfig, configOf("one", "{token: a}").replace("https:", "http:"));
  await expect(findAccess({ kubeconfig }, {})).rejects.toThrow("begins with https://");
});
