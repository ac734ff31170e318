/** Finds the manual, whose pages messages name as `docs/…`. */

import { fileURLToPath } from "node:url";

/** The build copies the repository's manual into `dist`. */
export const manualDirectory: string = fileURLToPath(
  new URL(import.meta.url.endsWith(".ts") ? "../../../../docs" : "../docs", import.meta.url),
);
