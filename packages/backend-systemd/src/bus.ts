/** Calls over D-Bus, with a new connection where one was lost. No other module knows the library. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import dbus from "dbus-native";

/** One call of a method. `signature` has the types of the body, as D-Bus writes them: `ss`. */
type BusCall = Record<"path" | "interface" | "member" | "signature", string> & { body: unknown[] };

/** What a call meets while the bus or systemd itself starts anew, or too many calls are under way. It may be repeated then. */
const passing = /^ECONNCLOSED$|\.(NoReply|ServiceUnknown|LimitsExceeded)$/;

/** How long a call may take, connecting anew included. */
const timeoutMs = 30_000;

/** Speaks to systemd on one bus. */
export class Bus {
  readonly #socket: string;
  #client: dbus.MessageBus | undefined;
  /** One that never has is not there, and is not waited for. */
  #hasAnswered = false;
  #isClosed = false;

  constructor(socket: string) {
    this.#socket = socket;
  }

  /**
   * The first value of the answer. A call may be sent twice where the connection was lost meanwhile.
   *
   * @throws Error with the name that systemd gives (`….NoSuchUnit`); BackendError `permission_denied`, `timeout`, and
   * `unavailable` where there is no bus.
   */
  async call<Answer>(call: BusCall): Promise<Answer> {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      if (this.#isClosed) throw new BackendError("closed", "the store is closed");
      const client = (this.#client ??= this.#connect());
      const timeout = Math.max(1, deadline - performance.now());
      try {
        const message = { destination: "org.freedesktop.systemd1", ...call };
        const answer = await client.invoke<Answer>(message, { timeout });
        this.#hasAnswered = true;
        return answer;
      } catch (error) {
        const { code = "", dbusName = code, message, cause } = error as Failure;
        const mayPass = this.#hasAnswered && performance.now() + 50 < deadline;
        if (!mayPass || !passing.test(code || dbusName))
          throw this.#failure(code || dbusName, cause?.message ?? message);
        if (code === "ECONNCLOSED" && this.#client === client) this.#client = undefined;
        await sleep(50);
      }
    }
  }

  /** For good: what is still under way connects no more. */
  close(): void {
    this.#isClosed = true;
    this.#client?.connection.end();
    this.#client = undefined;
  }

  #connect(): dbus.MessageBus {
    const client = dbus.createClient({ socket: this.#socket });
    // The calls that it had learn of it.
    client.connection.on("error", () => undefined);
    return client;
  }

  #failure(code: string, reason: string): Error {
    if (/\.(AccessDenied|InteractiveAuthorizationRequired)$/.test(code))
      return new BackendError("permission_denied", `systemd refuses: ${reason}`);
    if (code === "ETIMEDOUT")
      return new BackendError("timeout", `systemd has not answered: ${reason}`);
    if (!passing.test(code)) return Object.assign(new Error(reason), { name: code });
    const message = `systemd cannot be reached by ${this.#socket}: ${reason}`;
    return new BackendError("unavailable", message);
  }
}

/** What the library throws: with a code of its own, or else the name that came over the bus. */
type Failure = Error & { code?: string; dbusName?: string; cause?: Error };
