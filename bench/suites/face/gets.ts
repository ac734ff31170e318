/** GET of one object, compared with a server that only sends the same bytes. */

import { fork } from "node:child_process";
import { once } from "node:events";
import { Agent, get as request } from "node:http";
import type { BenchCase, Contestant, Trial } from "../../src/bench-case.ts";

const clients = 16;

/** The message that `servers.ts` sends when both servers are listening. */
interface Addresses {
  readonly face: string;
  readonly bare: string;
}

/** The servers run in their own process, so that the clients do not share their event loop. */
async function open(which: keyof Addresses, operations: number): Promise<Trial> {
  const child = fork(new URL("servers.ts", import.meta.url));
  const [addresses] = (await once(child, "message")) as [Addresses];
  const agent = new Agent({ keepAlive: true, maxSockets: clients });
  const getOnce = (): Promise<void> =>
    new Promise((resolve, reject) => {
      request(addresses[which], { agent }, (response) => {
        response.resume().once("end", resolve);
      }).once("error", reject);
    });
  return {
    async run() {
      let left = operations;
      const client = async (): Promise<void> => {
        while (left-- > 0) await getOnce();
      };
      await Promise.all(Array.from({ length: clients }, client));
    },
    close() {
      agent.destroy();
      child.kill();
    },
  };
}

const contestant = (name: string, which: keyof Addresses): Contestant => ({
  name,
  open: (operations) => open(which, operations),
});

export const get: BenchCase = {
  name: `GET of a ConfigMap, ${clients} clients`,
  measures: "rate",
  unit: "gets/s",
  operations: { full: 20_000, small: 1_000, tiny: 50 },
  subject: contestant("face in memory", "face"),
  floor: contestant("node:http, the same bytes", "bare"),
  bar: { atLeast: 0.67 },
};
