/** Kinds and fields of a Kubernetes that is newer than the simulated API. */

import { join } from "node:path";
import { expect, test } from "vitest";
import { openStore } from "../src/open/open-store.ts";
import { directoryWith, engenho, fileWith } from "./support.ts";

const metadata = { name: "a" };

test.each([
  { apiVersion: "storage.k8s.io/v1", kind: "CSIDriver", metadata, spec: { novelty: true } },
  { apiVersion: "storage.k8s.io/v1", kind: "Novelty", metadata, spec: { size: 1 } },
])("apply refuses a newer $kind, and copy, snapshot and restore keep it", async (object) => {
  const text = JSON.stringify(object);
  const refusal = await engenho("apply", "-s", "memory:", "-f", await fileWith("a.json", text));
  expect(refusal.stderr).toMatch(/novelty/i);

  const place = await directoryWith({});
  {
    await using source = await openStore(join(place, "source"));
    await source.apply("json", Buffer.from(text));
  }
  await engenho("copy", join(place, "source"), join(place, "copy"));
  await engenho("snapshot", join(place, "copy"), join(place, "a.snapshot"));
  await engenho("restore", join(place, "restored"), join(place, "a.snapshot"));

  await using restored = await openStore(join(place, "restored"));
  const { body } = await restored.get({ kind: object.kind, name: "a" }, "json");
  expect(JSON.parse(Buffer.from(body).toString())).toEqual(object);
});
