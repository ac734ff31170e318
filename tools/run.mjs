/** Starts a task. It checks Node's version first, because older ones cannot load the rest. */

import { requireNode } from "./run/require-node.mjs";

requireNode();
await import("./run/main.ts");
