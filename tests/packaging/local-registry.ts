/** Starts Verdaccio, an npm registry, on loopback. It has no uplink to any other registry. */

import { existsSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePorts, openWorkspace } from "@engenho/testbed";
import { npmInstall } from "../../tools/run/npm-install.ts";

const version = "6.10.4";

export interface LocalRegistry {
  readonly url: string;
  /** The npm settings that send the `@engenho` scope here. */
  readonly npmrc: string;
  close(): Promise<void>;
}

/** @param directory Where the registry keeps its settings and packages. */
export async function startRegistry(directory: string): Promise<LocalRegistry> {
  const program = installVerdaccio();
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}/`;
  const file = join(directory, "verdaccio.yaml");
  const settings = {
    storage: join(directory, "storage"),
    listen: url,
    web: { enable: false },
    uplinks: {},
    packages: { "@engenho/*": { access: "$all", publish: "$all" } },
  };
  writeFileSync(file, JSON.stringify(settings));
  const workspace = await openWorkspace();
  const server = await workspace.start("registry", process.execPath, [program, "--config", file]);
  while ((await fetch(`${url}-/ping`).catch(() => undefined))?.ok !== true) {
    if (!server.running) throw new Error(`Verdaccio has exited: ${workspace.endOfLog("registry")}`);
    await sleep(200);
  }
  // Clients refuse to publish without a token, even where none is needed.
  const npmrc = `@engenho:registry=${url}\n//127.0.0.1:${port}/:_authToken=unused\n`;
  return { url, npmrc, close: () => workspace.close() };
}

/** It has hundreds of dependencies, so it stays out of the install that every contributor needs. */
function installVerdaccio(): string {
  const cache = join(import.meta.dirname, `../../node_modules/.cache/verdaccio@${version}`);
  const modules = join(cache, "node_modules");
  if (!existsSync(modules)) {
    const take = (installed: string): void => renameSync(installed, modules);
    npmInstall({ dependencies: { verdaccio: version } }, cache, take, ["--prefer-offline"]);
  }
  return join(modules, "verdaccio/bin/verdaccio");
}
