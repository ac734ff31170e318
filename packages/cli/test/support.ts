/** Runs the command inside the test process, and builds stores and files for it. */

import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { main } from "../src/main.ts";

export interface Result {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Starts a command. `stop`, or the end of the test, sends it a Ctrl-C. */
export function start(args: readonly string[], environment: NodeJS.ProcessEnv = {}) {
  const stdout: string[] = [];
  const stderr: string[] = [];
  const interrupt = Promise.withResolvers<void>();
  const ended = main(args, {
    print: (line) => void stdout.push(line),
    log: (line) => void stderr.push(line),
    environment,
    untilInterrupted: () => interrupt.promise,
  }).then((status): Result => ({ status, stdout: stdout.join("\n"), stderr: stderr.join("\n") }));
  const stop = (): Promise<Result> => {
    interrupt.resolve();
    return ended;
  };
  onTestFinished(async () => void (await stop()));
  const output = (): string => [...stdout, ...stderr].join("\n");
  /** Waits until the output matches, and returns the pattern's first group. */
  const shows = async (pattern: RegExp): Promise<string> => {
    await expect.poll(output, { timeout: 60_000 }).toMatch(pattern);
    return pattern.exec(output())?.[1] ?? "";
  };
  return { ended, stop, shows };
}

/** Runs a command to its end. `serve` and `watch` are stopped as soon as they have started. */
export function engenho(...args: readonly string[]): Promise<Result> {
  const command = start(args);
  return args.includes("serve") || args.includes("watch") ? command.stop() : command.ended;
}

/** Writes a file into a new temporary directory, and returns its path. */
export async function fileWith(name: string, content: string | Uint8Array): Promise<string> {
  const file = join(await temporaryDirectory(), name);
  await writeFile(file, content);
  return file;
}

export function configMap(name: string, colour = "blue"): string {
  return `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata: { colour: "${colour}" }\n---\n`;
}

/** Applies the manifests to a store, and returns its address. */
export async function filled(store: string, manifests: string): Promise<string> {
  const file = await fileWith("manifests.yaml", manifests);
  expect(await engenho("apply", "-f", file, "-s", store)).toMatchObject({ status: 0, stderr: "" });
  return store;
}

/** Creates a store in a temporary directory and applies the manifests to it. */
export async function storeWith(manifests: string): Promise<string> {
  return filled(await temporaryDirectory(), manifests);
}

/** Creates a temporary directory with these files, keyed by relative path. */
export async function directoryWith(files: Readonly<Record<string, string>>): Promise<string> {
  const root = await temporaryDirectory();
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), content);
  }
  return root;
}

/** The output of `get -o name` in all namespaces. */
export async function names(kinds: string, store: string): Promise<string> {
  return (await engenho("get", kinds, "-A", "-o", "name", "-s", store)).stdout;
}

/** A CustomResourceDefinition for a namespaced kind in example.com/v1. */
export function definition(kind: string): string {
  const plural = `${kind.toLowerCase()}s`;
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: ${plural}.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: ${kind}, plural: ${plural} }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
---
`;
}

/** The command's entry point, for tests that need a real process. */
export { engenhoBin as bin } from "@engenho/testbed";

/** The directory of examples/cluster. */
export const example = join(import.meta.dirname, "../../../examples/cluster");

/** Creates a directory that is removed when the test ends. */
export async function temporaryDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-cli-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  return directory;
}
