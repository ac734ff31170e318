/**
 * `npm run libraries`: runs the suite on correct, thin drivers for popular client libraries. A
 * failure is a false alarm until it is shown to be a bug of the driver or of its library.
 *
 * --seed N        the suite's seed (default: 1)
 * --size SIZE     smoke, quick, default or full (default: default)
 * --filter NAMES  only the libraries whose names contain one of these texts, joined by commas
 * --only IDS      only these requirements, as the suite's own --filter selects them
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { driversDirectory, installLibraries } from "./install.ts";
import { libraries, type Library } from "./libraries.ts";

const command = join(import.meta.dirname, "../../packages/conformance/src/cli/bin.ts");

const sizeFlags: ReadonlyMap<string, string> = new Map([
  ["smoke", "--smoke"],
  ["quick", "--quick"],
  ["default", "--no-full"],
  ["full", "--full"],
]);

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    size: { type: "string", default: "default" },
    filter: { type: "string", default: "" },
    only: { type: "string" },
  },
});
const sizeFlag = sizeFlags.get(values.size);
if (sizeFlag === undefined) {
  console.error(`--size must be one of ${[...sizeFlags.keys()].join(", ")}`);
  process.exit(2);
}
const texts = values.filter.split(",");
const chosen = libraries.filter(({ name }) => texts.some((text) => name.includes(text)));
if (chosen.length === 0) {
  console.error(`--filter must match one of ${libraries.map(({ name }) => name).join(", ")}`);
  process.exit(2);
}
const selection = values.only === undefined ? [] : ["--filter", values.only];
const flags = ["--seed", values.seed, sizeFlag, ...selection];

installLibraries();
const results: string[] = [];
for (const library of chosen) {
  console.log(`\n${library.name}`);
  const started = performance.now();
  const status = await test(library);
  const seconds = Math.round((performance.now() - started) / 1_000);
  const result = status === 0 ? "passed" : `FAILED with ${String(status)}`;
  results.push(`${library.name}: ${result} (${seconds} s)`);
  if (status !== 0) process.exitCode = 1;
}
console.log(`\nseed ${values.seed}, size ${values.size}\n${results.join("\n")}`);

/** Returns the suite's exit status, or the signal that ended it. */
async function test({ name, startServer }: Library): Promise<unknown> {
  const driver = join(driversDirectory, `${name}.ts`);
  const server = await startServer?.();
  try {
    const target =
      server === undefined
        ? [driver]
        : [server.address, "--backend", `${server.address.split(":", 1)[0]}=${driver}`];
    const suite = spawn(process.execPath, [...process.execArgv, command, ...target, ...flags], {
      stdio: "inherit",
      env: { ...process.env, ...server?.environment },
    });
    const [status, signal] = await once(suite, "exit");
    return status ?? signal;
  } finally {
    await server?.close();
  }
}
