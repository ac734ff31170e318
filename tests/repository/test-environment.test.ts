/** What the tests inherit from the user's shell. */

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { testEnvironment } from "../../tools/run/test-environment.ts";

function inTests(shell: NodeJS.ProcessEnv, installs: boolean) {
  return { ...shell, ...testEnvironment(shell, { installs }) };
}

test.for([
  "FORCE_COLOR",
  "NODE_OPTIONS",
  "NODE_USE_ENV_PROXY",
  "grpc_proxy",
  "PGHOST",
  "ETCDCTL_ENDPOINTS",
  "ETCD_NAME",
  "NOMAD_ADDR",
  "KUBECONFIG",
  "KUBERNETES_SERVICE_HOST",
  "AWS_ENDPOINT_URL",
  "ENGENHO_STORE",
  "ENGENHO_NOMAD_SERVER",
  "ENGENHO_POSTGRES_SERVER",
  "ENGENHO_RAFT_ENDPOINTS",
])("no test sees %s", (name) => {
  expect(inTests({ [name]: "1" }, true)[name]).toBeUndefined();
});

test("tests see the seed, the size and the testbed's documented variables", () => {
  const readme = readFileSync(new URL("../../packages/testbed/README.md", import.meta.url), "utf8");
  const names = ["SEED", "SOAK", ...(readme.match(/ENGENHO_\w+/g) ?? [])];
  const shell = Object.fromEntries(names.map((name) => [name, "1"]));
  expect(names).toContain("ENGENHO_ETCD");
  expect(inTests(shell, false)).toMatchObject(shell);
});

test("`SOAK=true` alone has the seed 1", () => {
  const config = new URL("../../vitest.config.ts", import.meta.url);
  const script = `const { test } = (await import("${config.href}")).default;
    console.log(test.projects[0].test.env.SEED);`;
  const env = { ...process.env, SOAK: "true", SEED: undefined };
  const printed = execFileSync(process.execPath, ["--input-type=module", "-e", script], { env });
  expect(String(printed)).toBe("1\n");
});

test("only a run that installs has the proxy, and not for its own servers", () => {
  const shell = { https_proxy: "http://proxy.example", NO_PROXY: "mirror.example" };
  expect(inTests(shell, false)["https_proxy"]).toBeUndefined();
  expect(inTests(shell, true)).toMatchObject({
    https_proxy: "http://proxy.example",
    no_proxy: expect.stringMatching(/^mirror\.example,localhost,127\.0\.0\.1,/),
  });
  expect(inTests({ NO_PROXY: "*" }, true)["no_proxy"]).toBe("*");
});
