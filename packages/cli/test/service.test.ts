/** The example unit runs `engenho serve` under a real systemd. */

import { copyFile, mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { kubectl, serverForTests, startSystemd, systemdProblem } from "@engenho/testbed";
import { expect, test } from "vitest";

const repository = join(import.meta.dirname, "../../..");
const client = await serverForTests(kubectl);
const problem = await systemdProblem();
if (problem !== undefined) console.warn(`skipping the test of the service: ${problem}`);

/** Stands in for an installation. The service's user may not be able to enter the real paths. */
const dropIn = `[Service]
ExecSearchPath=/run/installed
BindReadOnlyPaths=${repository}:/run/installed/source ${process.execPath}:/run/installed/node
`;
const launcher = `#!/bin/sh
exec /run/installed/node --conditions=@engenho/source /run/installed/source/packages/cli/src/bin.ts "$@"
`;

test.skipIf(client === undefined || problem !== undefined)(
  "the service keeps its data and its kubeconfig's path, and restarts after its store has failed",
  { timeout: 400_000 },
  async () => {
    const path = client?.path ?? "";
    await using machine = await startSystemd({
      shared: [repository, dirname(process.execPath), dirname(path)],
    });
    const units = join(machine.root, "etc/systemd/system");
    await copyFile(
      join(repository, "examples/serve/engenho.service"),
      join(units, "engenho.service"),
    );
    await mkdir(join(units, "engenho.service.d"));
    await writeFile(join(units, "engenho.service.d/test.conf"), dropIn);
    await mkdir(join(machine.root, "run/installed"));
    await writeFile(join(machine.root, "run/installed/engenho"), launcher, { mode: 0o755 });

    const state = "/var/lib/engenho-serve";
    const flags = [`--kubeconfig=${state}/kubeconfig`, "--cache-dir=/tmp/cache"];
    const run = (...args: readonly string[]) => machine.run(path, ...flags, ...args);
    const polling = { timeout: 120_000, interval: 500 };
    const starts = async (count: number): Promise<void> => {
      const journal = async () =>
        (await machine.run("journalctl", "--unit=engenho", "--output=cat")).output;
      await expect
        .poll(journal, polling)
        .toMatch(new RegExp(`(?:export KUBECONFIG[^]*){${count}}`));
    };
    await machine.run("systemctl", "daemon-reload");
    await machine.run("systemctl", "start", "engenho");
    await starts(1);
    expect(await run("create", "configmap", "a")).toMatchObject({ code: 0 });

    await machine.run("systemctl", "restart", "engenho");
    await starts(2);
    expect((await run("get", "configmaps", "-o", "name")).output.trim()).toBe("configmap/a");

    await machine.run("mv", `${state}/data`, `${state}/moved`);
    expect(await run("create", "configmap", "b")).not.toMatchObject({ code: 0 });
    await starts(3);
    expect(await run("create", "configmap", "b")).toMatchObject({ code: 0 });
  },
);
