/**
 * Copies a directory of YAML manifests into a store in the current cluster, or that store into a
 * new directory.
 */

import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createKubeBackend } from "@engenho/backend-kube";
import { createInMemoryBackend, decodeSnapshot, readManifests } from "@engenho/sdk";

const [verb, store, directory] = process.argv.slice(2);
if ((verb !== "push" && verb !== "pull") || !store || !directory) {
  console.error("usage: npm start -- push|pull STORE DIRECTORY");
  process.exit(2);
}
const cluster = await createKubeBackend({ store });
if (verb === "push") {
  const files = await createInMemoryBackend();
  for (const name of (await readdir(directory)).filter((each) => /\.ya?ml$/.test(each)))
    for (const { body } of readManifests(await readFile(join(directory, name)), "yaml"))
      await files.apply("yaml", body);
  // Writes what differs, and deletes the store's objects that no longer have a manifest.
  await cluster.restore(await files.snapshot(), {
    onKept: (ref, reason) => console.error(`kept ${ref.kind} ${ref.name}: ${reason}`),
  });
} else {
  await mkdir(directory);
  for (const { ref } of decodeSnapshot(await cluster.snapshot())) {
    const name = encodeURIComponent([ref.kind, ref.namespace, ref.name].filter(Boolean).join("_"));
    await writeFile(join(directory, `${name}.yaml`), (await cluster.get(ref, "yaml")).body);
  }
}
console.log(`${verb}ed ${cluster.resourceCount()} resources`);
await cluster.close();
