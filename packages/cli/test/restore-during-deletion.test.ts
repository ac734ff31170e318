/** The deletion of a Namespace takes no restored object along. */

import { join } from "node:path";
import { encodeSnapshotFile } from "@engenho/sdk/internal";
import { expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import { run, runUntil, workspace } from "./mix/processes.ts";
import { configMap, engenho, fileWith, storeWith, temporaryDirectory } from "./support.ts";

const namespace = (metadata: string): string =>
  `{ apiVersion: v1, kind: Namespace, metadata: { ${metadata} } }\n---\n`;
const settings = configMap("settings, namespace: shop");
const refusal = expect.stringContaining("engenho delete Namespace shop");

const mix = { routes: [{ kinds: ["ConfigMap"], store: "vol:shared" }], otherwise: "vol:rest" };

test.for(["store", "part"])(
  "a shared %s that restores resource by resource refuses until the deletion has ended",
  async (what) => {
    const place = await workspace();
    const store = what === "part" ? place.file(mix) : "vol:shared";
    const file = join(await temporaryDirectory(), "saved");
    const manifests = await fileWith("shop.yaml", namespace("name: shop") + settings);
    await run(["apply", "-f", manifests, "-s", store]);
    await run(["snapshot", store, file]);
    const deletion = await runUntil(
      ["delete", "Namespace", "shop", "-s", store],
      ({ kind }) => kind === "ConfigMap",
    );
    const preview = await run(["restore", store, file, "--dry-run"]);
    const early = await run(["restore", store, file, "--replace"]);
    await deletion.resume();
    const shown = () => run(["get", "configmaps", "-A", "-o", "name", "-s", store]);
    expect((await shown()).output).toBe("No resources found.");
    expect(early).toEqual({ status: 1, output: refusal });
    expect(preview).toEqual({ status: 1, output: refusal });

    expect(await run(["restore", store, file, "--replace"])).toMatchObject({ status: 0 });
    expect((await shown()).output).toBe("configmap/settings");
  },
);

test("a source that could not see the Namespace is refused, because its deletion would go on", async () => {
  await using source = await openStore(await storeWith(settings));
  const pieces = encodeSnapshotFile(await source.snapshot(), { scope: [{ namespaces: ["shop"] }] });
  const file = await fileWith("confined", Buffer.concat(pieces));
  const store = await temporaryDirectory();
  {
    await using target = await openStore(store);
    const terminating = namespace('name: shop, deletionTimestamp: "2026-01-01T00:00:00Z"');
    await target.apply("yaml", Buffer.from(terminating.replace("---\n", "")));
  }
  const restore = () => engenho("restore", store, file, "--replace");
  expect(await restore()).toMatchObject({ status: 1, stderr: refusal });
  expect(await engenho("delete", "Namespace", "shop", "-s", store)).toMatchObject({ status: 0 });
  expect(await restore()).toMatchObject({ status: 0 });
});
