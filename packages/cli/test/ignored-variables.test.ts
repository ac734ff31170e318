/** The variables of kubectl, etcdctl and nomad that have no effect here cause a warning. */

import { spawnSync } from "node:child_process";
import { warnOfIgnoredProxy } from "@engenho/sdk/internal";
import { expect, onTestFinished, test, vi } from "vitest";
import { bin, start, temporaryDirectory } from "./support.ts";

/** Returns the messages of the warnings that are emitted until the test ends. */
function warnings(): () => readonly string[] {
  const emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => emit.mockRestore());
  return () => emit.mock.calls.map(([message]) => String(message));
}

// Nothing listens on port 1, so each command fails after it has read the variables.
test.for([
  [
    "etcd://127.0.0.1:1/a?timeout=50ms",
    {
      ETCDCTL_AUTH_JWT_TOKEN: "hunter2",
      ETCDCTL_CACERT: "ca",
      ETCDCTL_COMMAND_TIMEOUT: "1s",
      ETCDCTL_ENDPOINTS: "127.0.0.1:2",
    },
    { ETCDCTL_API: "3", ETCDCTL_WRITE_OUT: "json", ETCDCTL_KEY: "" },
  ],
  [
    "nomad://127.0.0.1:1",
    { NOMAD_TLS_SERVER_NAME: "hunter2", NOMAD_SKIP_VERIFY: "1" },
    { NOMAD_REGION: "eu", NOMAD_VAR_size: "1", NOMAD_ALLOC_ID: "1", HTTP_PROXY: "http://proxy" },
  ],
  [
    "kube:none",
    { KUBERC: "file", KUBERNETES_MASTER: "https://hunter2" },
    { KUBECACHEDIR: "cache" },
  ],
] as const)(
  "%s names the ignored variables once, without their values",
  async ([address, ignored, others]) => {
    const emitted = warnings();
    const environment = { ...ignored, ...others, KUBECONFIG: `${await temporaryDirectory()}/none` };
    for (let run = 0; run < 2; run++)
      expect(await start(["get", "jobs", "-s", address], environment).ended).toMatchObject({
        status: 1,
      });
    expect(emitted().map((message) => message.split(" is ignored: ")[0])).toEqual(
      Object.keys(ignored),
    );
    expect(emitted().join()).not.toContain("hunter2");
  },
);

test.for([
  ["https://a.example", "", true],
  ["https://b.example:6443", "other, .example", false],
  ["https://c.example", "example:443", false],
  ["https://d.example:6443", "d.example:443", true],
  ["https://notexample", "example", true],
  ["https://e.example", "*", false],
  ["https://192.0.2.1", "192.0.2.0/24", false],
  ["https://192.0.2.2", "192.0.2.128/25,192.0.2.0/99,::/0", true],
  ["https://[2001:db8::1]", "2001:db8::1", false],
  ["https://[2001:db8::2]", "[2001:db8::2]:443", false],
  ["https://localhost", "", false],
  ["http://f.example", "", false],
] as const)("https_proxy would apply to %s with NO_PROXY=%s: %s", ([server, NO_PROXY, applies]) => {
  const emitted = warnings();
  warnOfIgnoredProxy({ https_proxy: "http://proxy", NO_PROXY }, new URL(server));
  expect(emitted().map((message) => message.split(":")[0])).toEqual(
    applies ? ["https_proxy is ignored"] : [],
  );
});

test("the command prints such a warning as one line", () => {
  const args = [bin, "get", "jobs", "-s", "nomad://127.0.0.1:1"];
  const env = { ...process.env, NOMAD_SKIP_VERIFY: "1" };
  const { stderr } = spawnSync(process.execPath, args, { env, encoding: "utf8" });
  expect(stderr).toMatch(/^warning: NOMAD_SKIP_VERIFY is ignored: .*\n.*cannot reach Nomad.*\n$/);
});
