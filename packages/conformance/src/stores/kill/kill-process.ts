/** Runs a script of writes in a child process that is killed partway through. */

import { CannotRunError } from "../../subject/cannot-run-error.ts";
import type { ChildStarter } from "../children/start-child.ts";
import type { Script, ScriptReply } from "./script.ts";

/**
 * Starts a child process that opens the store with the subject's `reopen` and runs the script. The
 * child dies by SIGKILL at the script's crash point. Resolves to the number of acknowledged calls
 * per client. Throws a CannotRunError if the child ends any other way.
 */
export async function killProcess(store: ChildStarter, script: Script): Promise<readonly number[]> {
  const acknowledged = script.clients.map(() => 0);
  let hasCrashed = false;
  let error: string | undefined;
  const onReply = (reply: ScriptReply): void => {
    if (reply.type === "crashing") hasCrashed = true;
    else if (reply.type === "error") error = reply.message;
    else acknowledged[reply.client] = (acknowledged[reply.client] ?? 0) + 1;
  };
  const entry = new URL("./child.ts", import.meta.url);
  const child = await store.startChild<Script, ScriptReply>(entry, {
    onReply,
    sparesHelpers: true,
  });
  child.send(script);
  const { signal, description } = await child.ended;
  // On Windows, a process that kills itself ends with status 1 and no signal.
  if (signal === "SIGKILL" || hasCrashed) return acknowledged;
  throw new CannotRunError(
    `the child process for the kill test exited before its crash point: ${error ?? description}`,
  );
}
