/**
 * Users run compiled JavaScript. Running the sources would also measure the stripping of their
 * types.
 */

import { join } from "node:path";

/** The entry point of `engenho`. `npm run bench` builds it first. */
export const command = join(import.meta.dirname, "../../../packages/cli/dist/bin.js");
