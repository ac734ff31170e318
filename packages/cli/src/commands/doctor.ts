/** `engenho doctor`: what is installed, and whether stores are healthy. */

import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import {
  BackendError,
  decodeSnapshot,
  formatReference,
  redactAddress,
  type StoreBackend,
} from "@engenho/sdk";
import type { SchemeStatus } from "@engenho/sdk/plugins";
import { isClusterFile, readClusterFile } from "../cluster-file/read-cluster-file.ts";
import { type Command, Findings, type Terminal } from "../command.ts";
import { liveState } from "../kinds/system-kinds.ts";
import { openFor } from "../open-store.ts";
import { pluginsOf } from "../plugins.ts";
import { withProgress } from "../progress.ts";
import { isSuiteInstalled, suitePackage } from "../suite-package.ts";
import { counted } from "../table-text.ts";
import { visible } from "../visible.ts";

type Check = readonly [result: "ok" | "note" | "problem", text: string];

export const doctor: Command = {
  name: "doctor",
  usage: "[ADDRESS...]",
  help: "checks the installation, and stores or cluster files",
  options: {},
  async run(values, _, terminal) {
    const usual = terminal.environment["ENGENHO_STORE"];
    let problems = 0;
    const show = ([result, text]: Check): void => {
      if (result === "problem") problems++;
      terminal.print(visible(`${result.padEnd(9)}${text}`));
    };
    for (const check of installation(terminal)) show(check);
    for (const status of await pluginsOf(terminal).schemes()) show(checkOfScheme(status));
    for (const address of values.length === 0 && usual ? [usual] : values)
      for await (const check of examine(address, terminal)) show(check);
    if (problems > 0) throw new Findings(counted(problems, "problem"));
  },
};

function* installation({ environment }: Terminal): Generator<Check> {
  const kubectl = (environment["PATH"] ?? "")
    .split(delimiter)
    .map((directory) => join(directory, process.platform === "win32" ? "kubectl.exe" : "kubectl"))
    .find((path) => existsSync(path));
  yield kubectl
    ? ["ok", kubectl]
    : ["note", "kubectl is not on PATH; apply, get, watch and delete work without it"];
  yield isSuiteInstalled()
    ? ["ok", suitePackage]
    : ["note", `engenho test needs the package ${suitePackage}, which is not installed`];
}

function checkOfScheme({ scheme, origin, plugin, error }: SchemeStatus): Check {
  if (error !== undefined) return ["problem", `${scheme}: ${error.reason}`];
  if (plugin === undefined) {
    return ["note", `${scheme}: needs the package ${origin.module}, which is not installed`];
  }
  const example = plugin.help?.find(([address]) => address.startsWith(`${scheme}:`))?.[0];
  const usage = example === undefined || example === `${scheme}:` ? "" : `, as in ${example}`;
  return ["ok", `${scheme}: from ${origin.module} (${origin.source})${usage}`];
}

async function* examine(address: string, terminal: Terminal): AsyncGenerator<Check> {
  const name = redactAddress(address);
  try {
    const faces = isClusterFile(address) ? await readClusterFile(address, terminal) : [];
    if (faces.length > 1) {
      for (const { declaration } of faces)
        yield* examine(`${address}#${declaration.name}`, terminal);
      return;
    }
    await using store = await openFor(terminal, address, "existing");
    const { durability, sharing } = store.capabilities;
    yield [
      "ok",
      `${name}: ${counted(store.resourceCount(), "resource")}, durability ${durability}, ${sharing}`,
    ];
    const problems = await withProgress(terminal, `checking ${name}`, (report) =>
      problemsOf(store, report),
    );
    for (const problem of problems) yield ["problem", `${name}: ${problem}`];
  } catch (error) {
    yield ["problem", BackendError.from(error).reason];
  }
}

async function problemsOf(
  store: StoreBackend,
  report: (detail: string) => void,
): Promise<readonly string[]> {
  const problems = store
    .diagnostics()
    .damaged.map(
      ({ where, reason }) =>
        `${where} is damaged (${reason}): restore a snapshot, or remove it and apply it again`,
    );
  // A store with a damaged entry gives no snapshot.
  if (problems.length > 0 || store.live === undefined || store.capabilities.snapshot === "none")
    return problems;
  const entries = decodeSnapshot(await store.snapshot());
  for (const [index, { ref }] of entries.entries()) {
    report(`${index} of ${entries.length}`);
    const state = await liveState(store, ref);
    if (state?.ready === false)
      problems.push(`${formatReference(ref)} is not ready: ${state.reason}`);
  }
  return problems;
}
