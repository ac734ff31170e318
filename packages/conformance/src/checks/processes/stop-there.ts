/** Stops another process for a moment while it opens or closes a store. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Store } from "../../stores/context.ts";
import {
  makeTemporaryDirectory,
  removeTemporaryDirectory,
} from "../../stores/leaks/temporary-directories.ts";
import type { Fault } from "../../stores/relay/fault.ts";
import { type AimingRelay, aiming } from "../../stores/relay/relay.ts";
import type { Opener } from "./opener.ts";

export interface StopPoint {
  /** The number of the call or request at which the other process stops. */
  readonly point: number;
  readonly counted: "file calls of open" | "file calls of close" | "requests of open";
}

interface Stopped {
  /** Where the process stopped, if it did. */
  readonly stop: string | undefined;
  /** Whether it has the store open now. After a close, it has tried to open the store again. */
  readonly isOpenThere: boolean;
}

const heldRequest: Fault = { direction: "request", arrives: "nothing", ending: "hold" };

const situation = "while this process opened the store too";

/** @param meanwhile Runs during the stop. It must not reject. */
export async function stopThere(
  store: Store,
  child: Opener,
  { point, counted }: StopPoint,
  meanwhile: () => Promise<void>,
): Promise<Stopped> {
  const directory = await store.lendToChildren();
  if (counted === "requests of open") return await stopAtRequest(store, child, point, meanwhile);

  const signals = makeTemporaryDirectory();
  const pause = { atCall: point, untilFile: join(signals, "resume") };
  const isInClose = counted === "file calls of close";
  let stop: string | undefined;
  let resumed: Promise<void> | undefined;
  const onPause = (call: string): void => {
    const { mark } = store.place();
    const shown = mark === "" ? call : call.replaceAll(mark, "<store>");
    stop = `in its ${isInClose ? "close, before" : "open, after"} its file call ${point} (${shown})`;
    resumed = meanwhile().then(() => writeFileSync(pause.untilFile, ""));
  };
  try {
    if (isInClose) {
      await child.run({ do: "open", directory }, "while this process had the store closed");
      // A store may save its files only if they have changed.
      await child.attempt({ do: "apply", name: `before-close-${point}` }, situation);
      await child.attempt({ do: "close", pause }, situation, onPause);
      await resumed;
    }
    const step = { do: "open", directory, ...(!isInClose && { pause }) } as const;
    const failure = await child.attempt(step, situation, onPause);
    return { stop, isOpenThere: failure === undefined };
  } finally {
    await resumed;
    await removeTemporaryDirectory(signals);
  }
}

async function stopAtRequest(
  store: Store,
  child: Opener,
  point: number,
  meanwhile: () => Promise<void>,
): Promise<Stopped> {
  const relay = aiming(store.relay) as AimingRelay;
  const resumed = relay.aim(heldRequest, point).then(async (isHeld) => {
    if (isHeld) await meanwhile().then(() => relay.release());
    return isHeld ? `in its open, after ${point} of its requests` : undefined;
  });
  const { directory } = store.hookContext();
  const endpoint = { host: relay.host, port: relay.port };
  const failure = await child.attempt({ do: "open", directory, endpoint }, situation);
  await relay.release();
  return { stop: await resumed, isOpenThere: failure === undefined };
}
