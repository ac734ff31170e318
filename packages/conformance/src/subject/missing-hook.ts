/** Describes a missing hook by what its author must write, who may have written no subject. */

import { pluginAccessOf } from "./plugin-access.ts";
import { sourceOf } from "./subject-source.ts";
import type { Damage, Subject } from "./subject.ts";

/** A hook's name in a subject. */
export type Hook = Exclude<keyof Subject, "damage"> | `damage.${keyof Damage}`;

/** Why `scratchSubject` leaves out each hook that a plugin can supply. */
const pluginCauses: Readonly<Partial<Record<Hook, string>>> = {
  crash: "its plugin has no testing.copy()",
  "damage.truncate": "its plugin has no testing.truncate()",
  "damage.outdate": "its plugin has no testing.outdate()",
  compact: "its plugin has no testing.compact()",
  restart: "its plugin has no testing.restart()",
  manifest: "its plugin has no testing.manifest",
  endpoint: "its plugin's parse() returns no endpoint for this address",
  openExisting: "its plugin's parse() returns private: true",
};

export function isProgram(subject: Subject): boolean {
  const source = sourceOf(subject);
  return source !== undefined && "exec" in source;
}

/** Undefined if the author wrote the subject, and can add the hook under that name. */
function causeOf(hook: Hook, subject: Subject): string | undefined {
  if (hook === "openPrevious") return previousCause(subject);
  if (isProgram(subject)) {
    return hook === "crash"
      ? 'its program does not list "copy" in methods'
      : "--exec cannot supply that hook";
  }
  if (pluginAccessOf(subject) === undefined) return undefined;
  if (hook === "damage.outdate" && subject.damage === undefined)
    return "its plugin needs both testing.truncate() and testing.outdate()";
  return pluginCauses[hook] ?? "only pluginSubject() can add that hook to a plugin";
}

function previousCause(subject: Subject): string | undefined {
  const source = sourceOf(subject);
  if (source !== undefined && !("module" in source)) return "the run has no --previous";
  return pluginAccessOf(subject) === undefined ? undefined : "pluginSubject() got no `previous`";
}

/** Says that the subject lacks the hook, and why. */
export function missingHook(hook: Hook, subject: Subject, shown: string = `${hook}()`): string {
  const lack = `the subject has no ${shown}`;
  const cause = causeOf(hook, subject);
  return cause === undefined ? lack : `${lack}, because ${cause}`;
}

/** Adds why the subject lacks the hook to a text that asks for it. */
export function withHookCause(text: string, hook: Hook, subject: Subject): string {
  const cause = causeOf(hook, subject);
  return cause === undefined ? text : `${text} (${cause})`;
}
