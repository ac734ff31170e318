/** A shell for one test, in which kubectl reaches a face. */

import type { FoundServer } from "@engenho/testbed";
import { expect, onTestFinished } from "vitest";
import type { KubeFace } from "../../src/index.ts";
import { Shell } from "../alike/run-commands.ts";

/** The function runs a command that has to succeed, and gives what it wrote. */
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
