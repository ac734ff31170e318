/** Records the stores that a release writes, as compressed JSON. */

import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { recordFileStores } from "./file-stores.ts";
import { recordPostgres, recordPostgresTemplate, recordSqlTables } from "./server-stores.ts";

export async function recordData(recording: string): Promise<void> {
  const data = join(recording, "data");
  const save = (name: string, record: object): void =>
    writeFileSync(join(data, `${name}.json.gz`), gzipSync(JSON.stringify(record)));

  mkdirSync(data);
  using scratch = mkdtempDisposableSync(join(tmpdir(), "engenho-record-"));
  save("files", await recordFileStores(scratch.path));
  save("sql", await recordSqlTables());
  save("postgres-template", await recordPostgresTemplate());
  save("postgres", await recordPostgres());
}
