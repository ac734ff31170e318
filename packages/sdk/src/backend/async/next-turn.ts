/** Yields to the event loop, so that timers and I/O can run. */

/**
 * Node has setImmediate. MessageChannel alone would cost a single writer about a tenth more CPU
 * time, but browsers need it, because they clamp timers. Both are captured at import, so that fake
 * timers installed later cannot stall the SDK.
 */
const { setImmediate: found, MessageChannel: Channel } = globalThis as Partial<typeof globalThis>;

/**
 * Fake timers in Jest and vitest have a `clock` property. If they were installed before this
 * import, use MessageChannel, which is never faked.
 */
const immediately = found !== undefined && "clock" in found ? undefined : found;

let next: Promise<void> | undefined;

/** Resolves on the next turn of the event loop. All callers in one turn share one promise. */
export function nextTurn(): Promise<void> {
  next ??= new Promise((resolve) => {
    soon(() => {
      next = undefined;
      resolve();
    });
  });
  return next;
}

function soon(turn: () => void): void {
  if (immediately !== undefined) immediately(turn);
  else if (Channel === undefined) setTimeout(turn, 0);
  else {
    const { port1, port2 } = new Channel();
    port1.addEventListener("message", () => {
      // An open port would keep the process from ending.
      port1.close();
      turn();
    });
    port1.start();
    port2.postMessage(undefined);
  }
}
