/** The writes that a child process makes before it is killed, as data that can be sent to it. */

import { AssertionError } from "node:assert";
import type { ResourceFormat, ResourceRef, StoreBackend } from "@engenho/sdk";
import { errorLine } from "../../subject/error-line.ts";
import { nextTurn } from "../timing/next-turn.ts";

/** An unconditional apply. */
export interface ScriptApply {
  /** The kind of call. */
  readonly verb: "apply";
  /** The format of `body`. */
  readonly format: ResourceFormat;
  /** One manifest. */
  readonly body: Uint8Array;
}

/** An unconditional delete. */
export interface ScriptDelete {
  /** The kind of call. */
  readonly verb: "delete";
  /** The resource to delete. An earlier call of the script has created it. */
  readonly ref: ResourceRef;
}

/** One write. */
export type ScriptCall = ScriptApply | ScriptDelete;

/** Concurrent clients that each make one call at a time, and the moment of the kill. */
export interface Script {
  /** The calls of each client, in order. */
  readonly clients: readonly (readonly ScriptCall[])[];
  /** The kill is scheduled once this many calls, over all clients, have been acknowledged. */
  readonly acknowledged: number;
  /** How many turns of the event loop pass between that moment and the kill. */
  readonly turns: number;
}

/** What the child process says while it runs a script. */
export type ScriptReply =
  | { readonly type: "acknowledged"; readonly client: number }
  | { readonly type: "crashing" }
  | { readonly type: "error"; readonly message: string };

/**
 * Runs a script. Calls `onAnswer` after each acknowledged call and `onEnd` when the kill is due.
 * No call starts after that, because a simulated crash on a server takes its copy a little later.
 */
export async function runScript(
  backend: StoreBackend,
  { clients, acknowledged, turns }: Script,
  onAnswer: (client: number) => void,
  onEnd: () => void,
): Promise<void> {
  let count = 0;
  let hasEnded = false;
  const end = async (): Promise<void> => {
    for (let turn = 0; turn < turns; turn++) await nextTurn();
    hasEnded = true;
    onEnd();
  };
  const ends: Promise<void>[] = [];
  const run = async (calls: readonly ScriptCall[], client: number): Promise<void> => {
    for (const call of calls) {
      if (hasEnded) return;
      const done: Promise<unknown> =
        call.verb === "apply" ? backend.apply(call.format, call.body) : backend.delete(call.ref);
      await done.catch((cause: unknown) => {
        const message = `${call.verb} by concurrent writer ${client} should have resolved, but rejected: ${errorLine(cause)}`;
        throw Object.assign(new AssertionError({ message }), { cause });
      });
      onAnswer(client);
      if (++count === acknowledged) ends.push(end());
    }
  };
  await Promise.all(clients.map(run));
  await Promise.all(ends);
}
