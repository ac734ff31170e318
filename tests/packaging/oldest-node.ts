/** The oldest supported Node. It accepts less syntax than the one that runs the tests. */

import { fetchNode } from "../../tools/run/fetch-node.mjs";

/** Its path. It is downloaded on first use. */
export const oldestNode: string = fetchNode(`node-linux-${process.arch}@22.19.0`);
