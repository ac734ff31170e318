/** The long-term release before the workspace's Node. The packages still support it. */

import { fetchNode } from "../../tools/run/fetch-node.mjs";
import { PREVIOUS_NODE } from "../../tools/run/platform.mjs";

/** Its path. */
export const previousNode: string = fetchNode(`node-linux-${process.arch}@${PREVIOUS_NODE}`);
