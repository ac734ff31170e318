/**
 * Calls systemd over D-Bus, and reconnects when the connection is lost. No other module imports the
 * D-Bus library.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import dbus from "dbus-native";
import { connectPrivately } from "./private-socket.ts";

/** One method call. */
interface BusCall {
  readonly path: string;
  readonly interface: string;
  readonly member: string;
  /** The types of the body in D-Bus notation, such as `ss`. */
  readonly signature: string;
  readonly body: unknown[];
}

/**
 * An error of the D-Bus library. It has either a local code or the error name that came over the
 * bus.
 */
interface LibraryError extends Error {
  readonly code?: string;
  readonly dbusName?: string;
  readonly cause?: Error;
}

/**
 * These errors occur while the bus or systemd restarts, or when too many calls are in flight. The
 * call can be retried.
 */
const transientError = /^ECONNCLOSED$|\.(NoReply|ServiceUnknown|LimitsExceeded)$/;

/** The time limit of a call, including reconnects. */
const timeoutMs = 30_000;
const retryPauseMs = 50;

/** A connection to systemd on one bus. */
export class Bus {
  readonly #socket: string;
  #client: dbus.MessageBus | undefined;
  /** A bus that has never responded is assumed not to exist, so calls to it are not retried. */
  #hasResponded = false;
  #isClosed = false;

  constructor(socket: string) {
    this.#socket = socket;
  }

  /**
   * Returns the first value of the reply. A call may be sent twice if the connection is lost.
   *
   * @throws Error With systemd's error name, such as `….NoSuchUnit`. BackendError
   *   `permission_denied`, `timeout`, or `unavailable` if there is no bus.
   */
  async call<Reply>(call: BusCall): Promise<Reply> {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      if (this.#isClosed) throw new BackendError("closed", "the store is closed");
      this.#client ??= this.#connect();
      const client = this.#client;
      const timeout = Math.max(1, deadline - performance.now());
      try {
        const message = { destination: "org.freedesktop.systemd1", ...call };
        const reply = await client.invoke<Reply>(message, { timeout });
        this.#hasResponded = true;
        return reply;
      } catch (error) {
        const { code, dbusName = "", message, cause } = error as LibraryError;
        const name = code || dbusName;
        const mayRetry = this.#hasResponded && performance.now() + retryPauseMs < deadline;
        if (!mayRetry || !transientError.test(name))
          throw this.#errorFor(name, cause?.message ?? message);
        if (code === "ECONNCLOSED" && this.#client === client) this.#client = undefined;
        await sleep(retryPauseMs);
      }
    }
  }

  /** Closes the connection permanently. Calls in flight do not reconnect. */
  close(): void {
    this.#isClosed = true;
    this.#client?.connection.end();
    this.#client = undefined;
  }

  #connect(): dbus.MessageBus {
    // The manager's own socket is not a bus, so it does not expect the greeting of one.
    const client = this.#socket.endsWith("/systemd/private")
      ? dbus.createClient({
          stream: connectPrivately(this.#socket),
          direct: true,
          authMethods: ["EXTERNAL"],
        })
      : dbus.createClient({ socket: this.#socket });
    // The library also rejects the pending calls with this error.
    client.connection.on("error", () => undefined);
    return client;
  }

  #errorFor(name: string, reason: string): Error {
    if (/\.(AccessDenied|InteractiveAuthorizationRequired)$/.test(name))
      return new BackendError(
        "permission_denied",
        `systemd denied the request (${reason}): run as root, or use the user's own units`,
      );
    if (name === "ETIMEDOUT")
      return new BackendError("timeout", `systemd did not respond: ${reason}`);
    if (!transientError.test(name)) return Object.assign(new Error(reason), { name });
    return new BackendError("unavailable", `cannot reach systemd at ${this.#socket}: ${reason}`);
  }
}
