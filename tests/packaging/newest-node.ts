/** The newest Node. It has removed what older ones only deprecate. */

import { fetchNode } from "../../tools/run/fetch-node.mjs";

export const newestVersion = "26.15.1";

/** Its path. */
export const newestNode: string = fetchNode(`node-linux-${process.arch}@${newestVersion}`);
