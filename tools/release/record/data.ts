/** Records the stores that a release writes, as compressed JSON. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { recordFileStores } from "./file-stores.ts";
import { recordPostgres, recordPostgresTemplate, recordSqlTables } from "./server-stores.ts";

/** The recording must already have its programs, which write some of the stores. */
export async function recordData(recording: string): Promise<void> {
  const data = join(recording, "data");
  const programs = join(recording, "programs");
  const save = (name: string, record: object): void =>
    writeFileSync(join(data, `${name}.json.gz`), gzipSync(JSON.stringify(record)));

  mkdirSync(data);
  const scratch = mkdtempSync(join(tmpdir(), "engenho-record-"));
  try {
    save("files", await recordFileStores(programs, scratch));
  } finally {
    rmSync(scratch, { recursive: true });
  }
  save("sql", await recordSqlTables(programs));
  save("postgres-template", await recordPostgresTemplate(programs));
  save("postgres", await recordPostgres());
}
