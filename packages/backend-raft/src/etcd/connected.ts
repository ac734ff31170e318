/**
 * Waits for a connection before a write is sent, so that a connection failure proves that it was
 * not sent.
 */

import { type ChannelInterface, connectivityState, status } from "@grpc/grpc-js";
import type { Clock } from "@engenho/sdk";
import { deadlineAt } from "./deadline.ts";
import { serviceError } from "./unary-call.ts";

const { READY, IDLE, CONNECTING } = connectivityState;

/**
 * Resolves when the channel is connected or has failed. After a failure, the call itself reports
 * the reason.
 *
 * @param deadline A time on `clock`.
 * @throws ServiceError `UNAVAILABLE` if the channel is still connecting at the deadline.
 */
export function connected(
  channel: ChannelInterface,
  clock: Clock,
  deadline: number,
): Promise<void> | undefined {
  if (channel.getConnectivityState(false) === READY) return undefined;
  return new Promise((resolve, reject) => {
    const tooLate = (): void =>
      reject(serviceError(status.UNAVAILABLE, "No connection established in time"));
    const limit = deadlineAt(clock, deadline, tooLate);
    const poll = (error?: Error): void => {
      if (error !== undefined) return tooLate();
      const state = channel.getConnectivityState(true);
      if (state === IDLE || state === CONNECTING)
        return channel.watchConnectivityState(state, limit.forGrpc, poll);
      limit.clear();
      resolve();
    };
    poll();
  });
}
