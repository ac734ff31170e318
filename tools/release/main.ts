/** Publishes what the registry lacks, or with `--dry-run` shows what the next release would be. */

import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { publicationTable } from "./publication-table.ts";
import { rehearseRelease } from "./rehearse-release.ts";
import { releaseBlockers } from "./release-blockers.ts";

const repository = join(import.meta.dirname, "../..");
const { values } = parseArgs({ options: { "dry-run": { type: "boolean", default: false } } });

if (values["dry-run"]) {
  using copy = mkdtempDisposableSync(join(tmpdir(), "engenho-release-"));
  const publications = await rehearseRelease(repository, copy.path);
  for (const line of publicationTable(publications)) console.log(line);
  for (const reason of await releaseBlockers(repository))
    console.log(`before publishing: ${reason}`);
} else {
  const reasons = await releaseBlockers(repository);
  for (const reason of reasons) console.error(reason);
  if (reasons.length > 0) process.exitCode = 1;
  else {
    const publish = spawnSync("changeset", ["publish"], { cwd: repository, stdio: "inherit" });
    process.exitCode = publish.status ?? 1;
  }
}
