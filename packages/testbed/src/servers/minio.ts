/** MinIO, a server with the API of Amazon S3, for the S3 example. */

import type { ServerKind } from "./server-kind.ts";

/** Its versions are dates, and only the year is compared. */
export const minio: ServerKind = {
  name: "minio",
  variable: "ENGENHO_MINIO",
  minimumVersion: "2025",
  versionArguments: ["--version"],
  versionPattern: /version [A-Z]+\.(\d{4}-\d\d-\d\d)/,
  conda: { package: "minio-server", version: "2025.01.20.14.49.07", program: "minio" },
};
