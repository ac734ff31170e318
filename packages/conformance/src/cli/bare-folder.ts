/** A bare folder is an address of the directory backend, but its author may mean the code in it. */

import { existsSync } from "node:fs";
import { isAbsolute, join } from "node:path";
import { hasScheme, installedCommand, shellQuote, UsageError } from "@engenho/sdk/internal";
import { isShipped } from "../report/run-size.ts";
import type { SubjectReport } from "../verdict/report.ts";

/** Every store of the directory backend has this file. */
const storeFile = "_meta.json";

/** Refuses a package, or a folder with the main file of a template, unless it is a store. */
export function refuseSourceFolder(folder: string): void {
  if (existsSync(join(folder, storeFile))) return;
  const advice = sourceAdvice(folder);
  if (advice !== undefined)
    throw new UsageError(`${folder} ${advice}, or ${directoryAdvice(folder)}`);
}

function sourceAdvice(folder: string): string | undefined {
  const has = (name: string): boolean => existsSync(join(folder, name));
  // Without a leading "./", a module would be a package, and a program would be sought in PATH.
  const pathOf = (name: string): string => {
    const path = join(folder, name);
    return shellQuote(isAbsolute(path) ? path : `./${path}`);
  };
  const command = installedCommand("conformance");
  // The value of --exec is split into words again.
  const exec = (name: string): string => `${command} --exec ${shellQuote(pathOf(name))}`;
  if (has("package.json")) return "is a package: name its subject module";
  if (has("plugin.ts"))
    return `holds a plugin: run ${command} SCHEME:STORE --backend SCHEME=${pathOf("plugin.ts")}`;
  if (has("driver.py")) return `holds a driver program: run ${exec("driver.py")}`;
  if (has("main.go")) return `holds a driver program: build it as driver and run ${exec("driver")}`;
  return undefined;
}

export function directoryAdvice(folder: string): string {
  const address = `dir:${folder.replaceAll(/[%?]/g, encodeURIComponent)}`;
  return `write ${shellQuote(address)} to test the directory backend there`;
}

/** No list of files can recognize the code of every language, so the output says what ran. */
export function bareFolderLines(subject: Pick<SubjectReport, "address" | "package">): string[] {
  const { address } = subject;
  if (address === undefined || hasScheme(address) || !isShipped(subject)) return [];
  return [
    `This run tested the shipped directory backend in ${address}, not any code there. Test a plugin with --backend, and a program with --exec.`,
  ];
}
