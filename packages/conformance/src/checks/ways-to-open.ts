/** Opens a store as each of the commands does. */

import type { StoreBackend } from "@engenho/sdk";
import type { Store } from "../stores/context.ts";
import { SkipSignal } from "../stores/skip-signal.ts";
import { missingHook } from "../subject/missing-hook.ts";
import { pluginAccessOf } from "../subject/plugin-access.ts";
import type { StoreContext, Subject } from "../subject/subject.ts";

/** Every way in which `engenho` opens a store. A test of that command keeps the list complete. */
const ways = {
  apply: { create: true, readOnly: false },
  delete: { create: false, readOnly: false },
  get: { create: false, readOnly: true },
} as const;

export type Command = keyof typeof ways;

/** A subject without a plugin has only `reopen`, which stands for `apply`. */
export function commandsOf(subject: Subject): readonly Command[] {
  return pluginAccessOf(subject) === undefined ? ["apply"] : ["apply", "delete", "get"];
}

/** Closes the store's handle, and opens another. Errors of the open pass through unchanged. */
export async function reopenAs(
  subject: Subject,
  store: Store,
  command: Command,
): Promise<StoreBackend> {
  if (subject.reopen === undefined) throw new SkipSignal(missingHook("reopen", subject));
  return await store.reopenWith(() => openAs(subject, store.hookContext(), command));
}

export async function openAs(
  subject: Subject,
  context: StoreContext,
  command: Command,
): Promise<StoreBackend> {
  const plugin = pluginAccessOf(subject);
  if (plugin === undefined) return await (subject.reopen ?? subject.open).call(subject, context);
  const { location } = await plugin.scratchOf(context);
  return await location.open({ ...ways[command], defaultNamespace: "default", onProgress() {} });
}

/** The subject of a sentence, with its closing comma. */
export function describeCommand(command: Command): string {
  const { create, readOnly } = ways[command];
  return `\`engenho ${command}\`, which calls open({ create: ${create}, readOnly: ${readOnly} }),`;
}

/** What to add to a message about an open. Nothing, if the subject has only one way. */
export function withOptions(subject: Subject, command: Command): string {
  const { create, readOnly } = ways[command];
  if (pluginAccessOf(subject) === undefined) return "";
  return ` with { create: ${create}, readOnly: ${readOnly} }`;
}

/** Whether the subject's `reopen` creates a store that does not exist. */
export function reopenCreates({ open, reopen, openExisting }: Subject): boolean {
  return open === reopen || openExisting !== undefined;
}
