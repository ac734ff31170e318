/** An emulation of Nomad's HTTP API: its server's licence is not an open one, so that no test runs a real one. */

import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { answer } from "./api.ts";
import { NomadCluster } from "./cluster.ts";
import { everyReading, type NomadReadings } from "./readings.ts";

/** What it emulates. */
export interface NomadOptions {
  /** Default: the likely ones. */
  readonly readings?: Partial<NomadReadings> | undefined;
  /** Who asks without it is refused. Default: every client may do everything. */
  readonly token?: string;
  /** Default 10,000. */
  readonly heartbeatMs?: number;
}

/** A running one, in this process. */
export interface Nomad extends AsyncDisposable {
  /** Of its default cluster; with `/NAME` behind it, of another one, which is there once it is asked. */
  readonly address: string;
  /** The cluster of this name, to look into and to change behind the API's back. */
  cluster(name?: string): NomadCluster;
  /** Has one cluster be what another one is now. */
  copy(from: string, to: string): void;
  /** Ends every connection and listens no more; jobs stay. */
  stop(): Promise<void>;
  /** Listens again, at the same address, without the events from before. */
  start(): Promise<void>;
  /** Idempotent. */
  close(): Promise<void>;
}

/** From each client address, by default (documented; 13621). Counted here are requests under way in one cluster. */
const mostRequests = 100;

export async function startNomad(options: NomadOptions = {}): Promise<Nomad> {
  const { token, heartbeatMs = 10_000 } = options;
  const readings = { ...everyReading[0], ...options.readings };
  const clusters = new Map<string, NomadCluster>();
  const underWay = new Map<string, number>();
  const clusterOf = (name = ""): NomadCluster => {
    const found = clusters.get(name) ?? new NomadCluster(readings);
    clusters.set(name, found);
    return found;
  };
  const listen = async (port: number): Promise<Server> => {
    const server = createServer((request, response) => {
      const parts = (request.url ?? "").split("?")[0]?.split("/").slice(1) ?? [];
      const name = parts[0] === "v1" ? "" : (parts.shift() ?? "");
      const count = underWay.get(name) ?? 0;
      underWay.set(name, count + 1);
      response.once("close", () => underWay.set(name, (underWay.get(name) ?? 1) - 1));
      if (count >= mostRequests) {
        response.writeHead(429).end("Too many requests");
        return;
      }
      const path = parts.slice(1).map(decodeURIComponent);
      void answer(clusterOf(name), path, request, response, { token, heartbeatMs });
    });
    // A client that writes on a connection as it is closed for being idle cannot know what became of it.
    server.keepAliveTimeout = 0;
    server.listen(port, "127.0.0.1");
    await once(server, "listening");
    // A test that is over may end.
    server.unref();
    return server;
  };
  let server = await listen(0);
  const { port } = server.address() as AddressInfo;
  const nomad: Nomad = {
    address: `http://127.0.0.1:${port}`,
    cluster: clusterOf,
    copy: (from, to) => void clusters.set(to, clusterOf(from).copy()),
    async stop() {
      if (!server.listening) return;
      const closed = once(server, "close");
      server.close();
      server.closeAllConnections();
      await closed;
    },
    async start() {
      for (const cluster of clusters.values()) cluster.restarted();
      server = await listen(port);
    },
    close: () => nomad.stop(),
    [Symbol.asyncDispose]: () => nomad.close(),
  };
  return nomad;
}
