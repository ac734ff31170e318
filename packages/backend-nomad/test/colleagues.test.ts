/** What one user applied, as a colleague with other variables or rights finds it. */

import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { engenhoBin } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import {
  asHcl,
  decode,
  failureOf,
  jobFile,
  jsonJob,
  open,
  sandboxes,
  server,
  shown,
} from "./support.ts";

const sandbox = sandboxes();

/** Two handles on one store. Only the author's is limited to the sandbox's namespace. */
async function team() {
  const box = await sandbox();
  const store = box.namespace;
  const openColleague = () => open({ address: box.cluster.address, store });
  return { box, store, author: await box.open({ store }), openColleague };
}

describe.skipIf(server === undefined)("a job that names no namespace", () => {
  test.each([
    ["in HCL", "hcl", jobFile("web")],
    ["with a null namespace", "hcl", jobFile("web", { job: "namespace = null" })],
    ["in JSON", "json", jsonJob({ ID: "web" })],
  ] as const)("%s is read, deleted and restored where it was applied", async (_, format, file) => {
    const { box, store, author, openColleague } = await team();
    const watching = await openColleague();
    const { ref } = await author.apply(format, file);
    const snapshot = await author.snapshot();
    await expect.poll(() => shown(watching, "web")).toEqual({ format, text: decode(file) });
    const colleague = await openColleague();
    expect(await colleague.snapshot()).toEqual(snapshot);

    await colleague.delete(ref);
    expect(await box.job("web")).toMatchObject({ Stop: true });
    await colleague.restore(snapshot);
    expect(await (await openColleague()).snapshot()).toEqual(snapshot);
    const restored = await box.job("web");
    expect(restored.Stop).toBe(false);
    // A further key in `meta` would restart the tasks.
    expect(restored.Meta).toEqual({ engenho_store: store });
  });

  test.each([
    ["namespace", jobFile("web", { job: 'namespace = "default"' })],
    ["ID", jobFile("api")],
  ])("is damaged if its source names another %s", async (_, source) => {
    const { box, store, openColleague } = await team();
    const job = await box.parse(jobFile("web"));
    await box.register({ ...job, Meta: { engenho_store: store } }, source);
    for (const handle of [await box.open({ store }), await openColleague()])
      expect(await failureOf(handle.get(box.ref("web"), "hcl"))).toMatchObject({ code: "corrupt" });
  });

  test("comes back through a directory after a scaling, although it is then JSON", async () => {
    const { box, store, author } = await team();
    const directory = await mkdtemp(join(tmpdir(), "engenho-nomad-"));
    onTestFinished(() => rm(directory, { recursive: true }));
    const engenho = async (args: readonly string[], input?: string): Promise<string> => {
      const env = { ...process.env, NOMAD_ADDR: box.cluster.address };
      const running = promisify(execFile)(process.execPath, [engenhoBin, ...args], { env });
      running.child.stdin?.end(input);
      return (await running).stdout;
    };
    // Nomad does not scale a job during a deployment.
    const { ref } = await author.apply(
      "hcl",
      jobFile("web", { job: "update { max_parallel = 0 }" }),
    );
    await box.request("POST", "job/web/scale", { Count: 3, Target: { Group: "all" } });
    await author.apply("hcl", jobFile("api"));
    await engenho(["copy", `nomad:${store}?timeout=1m`, directory]);

    await author.delete(ref);
    const get = ["get", "jobs.nomad/web", "-n", box.namespace, "-o", "json", "-s", directory];
    await engenho(["apply", "-f", "-", "-s", `nomad:${store}?timeout=1m`], await engenho(get));
    expect(await box.job("web")).toMatchObject({ Stop: false, TaskGroups: [{ Count: 3 }] });
    expect(await shown(author, "api")).toEqual(asHcl(jobFile("api")));
  });
});
