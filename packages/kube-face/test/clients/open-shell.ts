/** A shell for one test, with kubectl pointed at the server. */

import type { FoundServer } from "@engenho/testbed";
import { expect, onTestFinished } from "vitest";
import type { KubeFace } from "../../src/index.ts";
import { Shell } from "../alike/run-commands.ts";

/** Returns a function that runs a command, expects it to succeed, and returns its output. */
export async function openShell(
  face: KubeFace,
  kubectl: FoundServer | undefined,
  helm?: FoundServer,
): Promise<(command: string) => Promise<string>> {
  const shell = await Shell.open(kubectl?.path ?? "", face.kubeconfig);
  onTestFinished(() => shell[Symbol.asyncDispose]());
  if (helm !== undefined) await shell.addProgram(helm.name, helm.path);
  return async (command) => {
    const output = await shell.run(command);
    const success = /\n?exit 0\n$/;
    expect(output, command).toMatch(success);
    return output.replace(success, "");
  };
}
