/** Finds the package that a subject tests, so that a report says which version has passed. */

import { readFileSync } from "node:fs";
import type { Subject } from "./subject.ts";
import { moduleOf } from "./subject-source.ts";

/** For a subject that is made from an address, the URL of its plugin's module. */
export const pluginModule: unique symbol = Symbol("pluginModule");

/** For such a subject, the address as output may show it. */
export const addressLabel: unique symbol = Symbol("addressLabel");

export interface AddressSubject extends Subject {
  readonly [addressLabel]?: string;
  readonly [pluginModule]?: string | undefined;
}

interface Package {
  readonly name: string;
  readonly version: string;
}

/** The nearest named package above the plugin's or the subject's module, if it has a version. */
export function packageOf(subject: AddressSubject): Package | undefined {
  const module = subject[pluginModule] ?? moduleOf(subject);
  if (module?.startsWith("file:") !== true) return undefined;
  for (let file = new URL("package.json", module); ; file = new URL("../package.json", file)) {
    // A `dist` directory may have a manifest that only sets the type of its modules.
    const { name, version } = readManifest(file);
    if (typeof name === "string")
      return typeof version === "string" ? { name, version } : undefined;
    if (file.href === new URL("../package.json", file).href) return undefined;
  }
}

function readManifest(file: URL): { readonly name?: unknown; readonly version?: unknown } {
  try {
    return JSON.parse(readFileSync(file, "utf8").trim()) ?? {};
  } catch {
    // The name is only a label, and must not stop a run.
    return {};
  }
}
