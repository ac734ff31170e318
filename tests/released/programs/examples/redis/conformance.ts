/**
 * The subject that `conformance redis://…` uses, as a module, with a hook that restarts the server.
 * That hook is not in the plugin, because an address may name a server that others use.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { pluginSubject, type Subject } from "@engenho/conformance";
import { connect } from "./src/connection.ts";
import { optionsOf, plugin } from "./src/plugin.ts";

const address = process.env["REDIS_STORE"] ?? "redis://127.0.0.1/test";

/** A shell command that restarts the server with its data, such as `docker restart redis`. */
const restartCommand = process.env["REDIS_RESTART"];

async function restart(command: string): Promise<void> {
  const [status] = await once(spawn(command, { shell: true, stdio: "ignore" }), "exit");
  if (status !== 0) throw new Error(`REDIS_RESTART ended with the status ${status}`);
  // The command may end before the server has loaded its data.
  for (let attemptsLeft = 300; ; attemptsLeft--) {
    try {
      return (await connect(optionsOf(address, process.env).server)).disconnect();
    } catch (error) {
      if (attemptsLeft === 0) throw error;
      await sleep(100);
    }
  }
}

const subject: Subject = await pluginSubject(plugin, address, {
  module: import.meta.url,
  ...(restartCommand !== undefined && { restart: () => restart(restartCommand) }),
});

export default subject;
