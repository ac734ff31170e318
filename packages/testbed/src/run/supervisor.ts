/**
 * `node supervisor.ts DIRECTORY`: cleans up a workspace when its standard input closes, which
 * happens when the test process exits or is killed. It runs in its own session, so that a signal
 * from the terminal, such as Ctrl-C, does not reach it.
 */

import { sweep } from "./sweep.ts";

const [directory] = process.argv.slice(2);
if (directory === undefined) throw new Error("usage: supervisor.ts DIRECTORY");

process.stdin.resume();
process.stdin.once("close", () => void sweep(directory));
