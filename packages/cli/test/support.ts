/** Runs the command within the test. */

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { main } from "../src/main.ts";

export interface Result {
  readonly status: number;
  readonly printed: string;
  readonly told: string;
}

/** A command that runs until `stop`, or the end of the test. */
export function start(args: readonly string[], environment: NodeJS.ProcessEnv = {}) {
  const printed: string[] = [];
  const told: string[] = [];
  const interrupt = Promise.withResolvers<void>();
  const ended = main(args, {
    print: (line) => void printed.push(line),
    tell: (line) => void told.push(line),
    environment,
    untilEnded: () => interrupt.promise,
  }).then((status): Result => ({ status, printed: printed.join("\n"), told: told.join("\n") }));
  const stop = (): Promise<Result> => {
    interrupt.resolve();
    return ended;
  };
  onTestFinished(async () => void (await stop()));
  const output = (): string => [...printed, ...told].join("\n");
  /** Waits for this output, and gives the pattern's first group. */
  const shows = async (pattern: RegExp): Promise<string> => {
    await expect.poll(output, { timeout: 60_000 }).toMatch(pattern);
    return pattern.exec(output())?.[1] ?? "";
  };
  return { ended, stop, shows };
}

export function engenho(...args: readonly string[]): Promise<Result> {
  return start(args).stop();
}

/** The path of a new file in a directory of its own. */
export async function fileWith(name: string, content: string | Uint8Array): Promise<string> {
  const file = join(await temporaryDirectory(), name);
  await writeFile(file, content);
  return file;
}

export function configMap(name: string, colour = "blue"): string {
  return `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata: { colour: "${colour}" }\n---\n`;
}

/** Applies these manifests, and gives the address back. */
export async function filled(store: string, manifests: string): Promise<string> {
  const file = await fileWith("manifests.yaml", manifests);
  expect(await engenho("apply", "-f", file, "-s", store)).toMatchObject({ status: 0, told: "" });
  return store;
}

/** The directory of examples/cluster. */
export const example = join(import.meta.dirname, "../../../examples/cluster");

/** Gone when the test ends. */
export async function temporaryDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-cli-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  return directory;
}
