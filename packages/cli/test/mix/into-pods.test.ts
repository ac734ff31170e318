/** The preview of a move into a store that `doctor` opens read-only. */

import { systemdProblem } from "@engenho/testbed";
import { expect, test } from "vitest";
import { PodHost } from "../pod-host.ts";

const problem = await systemdProblem({ podman: true });
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);
if (problem !== undefined) console.warn(`testbed: SKIPPED systemd: ${problem}`);

test.skipIf(problem !== undefined)("doctor previews a move into systemd:pods", async () => {
  const host = await PodHost.boot([]);
  const pod = (name: string, fields: object) => {
    const containers = [{ name: "main", image: "localhost/busybox:1", command: ["sleep", "1d"] }];
    return { apiVersion: "v1", kind: "Pod", metadata: { name }, spec: { containers, ...fields } };
  };
  const routes = [{ kinds: ["Pod", "ConfigMap", "Secret"], store: "systemd:pods" }];
  const store = { routes, otherwise: "./rest", misplaced: "move" };
  const faces = [{ name: "m", protocol: "kubernetes", store }];
  await host.write("/srv/mix.yaml", JSON.stringify({ faces }));
  await host.write("/tmp/pod.json", JSON.stringify(pod("first", {})));
  await host.run("engenho apply -f /tmp/pod.json --store systemd:pods");
  const preview = async (manifest: object): Promise<string> => {
    await host.write("/tmp/pod.json", JSON.stringify(manifest));
    await host.run("engenho apply -f /tmp/pod.json --store /srv/rest");
    return (await host.attempt("engenho doctor /srv/mix.yaml")).output;
  };

  const valid = await preview(pod("web", {}));
  expect(valid).toContain("Pod: would move 1 from ./rest to systemd:pods");
  expect(valid).not.toContain("cannot be moved");
  const volumes = [{ name: "data", nfs: { server: "files", path: "/" } }];
  expect(await preview(pod("unfit", { volumes }))).toMatch(/unfit cannot be moved.*volumes/);
  expect(await host.run("ls /etc/systemd/system")).not.toContain("default_web");
});
