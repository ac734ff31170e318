/** Runs a web server and its timer on systemd, and moves both to another host. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { createSystemdBackend } from "@engenho/backend-systemd";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { root: { type: "string", default: "/" } },
});
const [command = "", file = "web.snapshot"] = positionals;
if (!["up", "save", "restore", "down"].includes(command)) {
  console.log("usage: npm start -- up | save [FILE] | restore [FILE] | down");
  process.exit(command === "" ? 0 : 2);
}

// Use a separate store, because a restore replaces everything in it.
const directory = join(values.root, "var/lib/engenho/example");
const store = await createSystemdBackend({ root: values.root, directory });
try {
  if (command === "up") {
    for (const name of ["web.service.yaml", "web.timer.yaml"])
      await store.apply("yaml", await readFile(join(import.meta.dirname, name)));
  } else if (command === "save") {
    await writeFile(file, await store.snapshot());
  } else if (command === "restore") {
    await store.restore(await readFile(file));
  } else {
    for (const type of ["Timer", "Service"]) {
      const { items } = await store.list(`${type}.systemd.engenho.dev`, "example", "yaml");
      for (const { ref } of items) await store.delete(ref);
    }
  }
  console.log(`${store.resourceCount()} units`);
} finally {
  await store.close(); // the units keep running
}
